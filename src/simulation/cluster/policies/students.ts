import type { KubeObject } from '../../apimachinery/meta.ts';
import type { KeyValue } from '../../contracts/etcd.ts';
import type { Engine } from '../../engine/index.ts';
import { takeTurn } from './student-throttle.ts';

/** In a served class, each student's user and namespace have a name that begins with this. */
export const STUDENT_PREFIX = 'student-';

/** The ClusterRole that every student has. */
export const STUDENT_ROLE = 'kubeglass:student';

/** The label on every student's namespace. */
export const STUDENT_LABEL = 'kubeglass/student';

const ROLE_KEY = `/registry/clusterroles/${STUDENT_ROLE}`;
const NAMESPACE_KEYS = `/registry/namespaces/${STUDENT_PREFIX}`;

/**
 * Restricts the pods in students' namespaces, if the cluster is a class's.
 *
 * A session has no field that says so, but its log shows it: before the first student gets access, the server creates
 * `STUDENT_ROLE` and a namespace with `STUDENT_LABEL`. The restrictions begin when etcd stores either, so a replay
 * begins them at the same time. They stay if those objects are deleted.
 */
export class Students {
  private isClass = false;
  private readonly engine: Engine;

  constructor(engine: Engine) {
    this.engine = engine;
  }

  /** Call this for every write to etcd. */
  onWrite({ key, value }: KeyValue): void {
    this.isClass ||= key === ROLE_KEY || (key.startsWith(NAMESPACE_KEYS) && hasStudentLabel(value));
  }

  /** Returns the student who owns a namespace, or undefined. */
  ownerOf(namespace = ''): string | undefined {
    return this.isClass && namespace.startsWith(STUDENT_PREFIX) ? namespace : undefined;
  }

  /** A student's pods share one request budget with that student's terminals. */
  readonly requestDelayUs = (namespace: string): number =>
    this.ownerOf(namespace) ? takeTurn(this.engine, namespace, 'request') : 0;

  /** Daemons have their component's identity, or take its place in the cluster. */
  readonly daemonRefusal = (namespace: string | undefined): string | undefined =>
    this.ownerOf(namespace) && 'only the teacher can run a cluster component in a class';
}

const hasStudentLabel = (namespace: unknown): boolean =>
  (namespace as Partial<KubeObject> | undefined)?.metadata?.labels?.[STUDENT_LABEL] === 'true';
