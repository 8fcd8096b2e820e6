/** In a served class, each student's user and namespace have a name that begins with this. */
export const STUDENT_PREFIX = 'student-';

/** The ClusterRole that every student has. A cluster has it once a student has joined. */
export const STUDENT_ROLE = 'kubeglass:student';

/** The student who owns a namespace, or undefined. */
export const studentOf = (namespace = ''): string | undefined =>
  namespace.startsWith(STUDENT_PREFIX) ? namespace : undefined;
