import type { KubectlContext, KubectlResult } from '../../components/kubectl/index.ts';
import type { Process } from '../../engine/index.ts';
import { throttle } from '../policies/student-throttle.ts';
import { kubectlModule } from './lazy.ts';

export interface Caller extends KubectlContext {
  /** The student in a served class who runs kubectl, or whose pod does. */
  readonly student?: string | undefined;
}

export const studentRestrictions = (student: string): Partial<KubectlContext> => ({
  defaultUser: student,
  // Anyone who knows the seed can derive a token.
  tokenRefusal: "students can't use tokens in a class. To act as your ServiceAccount, use --as.",
  listenRefusal: (command) =>
    `kubectl ${command} isn't available to students here. Use curl with the Service's IP, or your own kubectl.`,
});

/** Runs kubectl in a cluster whose simulated Internet serves the manifests that tutorials link to. */
export function* runKubectl(
  { student, ...context }: Caller,
  argv: readonly string[],
  stdin?: string,
): Process<KubectlResult> {
  const kubectl = yield* kubectlModule.load();
  const { engine } = context.client.actor;
  if (student) yield* throttle(engine, student, 'kubectl');
  const restrictions = student ? studentRestrictions(student) : {};
  const download: KubectlContext['download'] = (url) => kubectl.downloadBuiltIn(url, engine);
  return yield* kubectl.runKubectl({ download, ...context, ...restrictions }, argv, stdin);
}
