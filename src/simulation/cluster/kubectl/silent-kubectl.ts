import type { Actor } from '../../engine/index.ts';
import { ClosableClient } from './closable-client.ts';
import { runKubectl } from './run-kubectl.ts';

interface Caller {
  readonly kubectl: Actor;
  readonly connect: () => () => Actor;
}

/** Runs kubectl as the administrator, without a kubeconfig and without printing its output. */
export function* silentKubectl(
  { kubectl, connect }: Caller,
  argv: readonly string[],
  stdin?: string,
): ReturnType<typeof runKubectl> {
  const client = new ClosableClient(kubectl, connect(), {
    user: 'kubernetes-admin',
    userAgent: 'kubectl',
    qps: 50,
    burst: 300,
  });
  try {
    return yield* runKubectl({ client }, argv, stdin);
  } finally {
    client.close();
  }
}
