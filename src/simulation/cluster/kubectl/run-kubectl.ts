import type { KubectlContext, KubectlResult } from '../../components/kubectl/index.ts';
import type { Process } from '../../engine/index.ts';
import { throttle } from '../../linux/index.ts';
import { kubectlModule } from './lazy.ts';

/** Runs kubectl in a cluster whose simulated Internet serves the manifests that tutorials link to. */
export function* runKubectl(context: KubectlContext, argv: readonly string[], stdin?: string): Process<KubectlResult> {
  const kubectl = yield* kubectlModule.load();
  if (context.student) yield* throttle(context.client.actor.engine, context.student, 'kubectl');
  return yield* kubectl.runKubectl({ download: kubectl.downloadBuiltIn, ...context }, argv, stdin);
}
