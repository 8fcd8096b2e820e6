import type { KubectlCall, ProgramIo } from '../../contracts/programs.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { accountOf, ANONYMOUS, boundPodOf } from '../../userland/daemons/account.ts';
import { ClosableClient } from './closable-client.ts';
import { kubectlIo } from './kubectl-io.ts';
import { runKubectl } from './run-kubectl.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Runs kubectl in a container. It uses the container's kubeconfig if there is one, and otherwise the mounted
 * ServiceAccount token and its namespace. Differs: kubectl in a container connects to the API server directly, not
 * through the `kubernetes` Service.
 */
export function* kubectlInContainer(
  connect: () => () => Actor,
  actor: Actor,
  io: ProgramIo,
  call: KubectlCall,
  student: string | undefined,
): Process<number> {
  const { files } = io;
  const kubeconfig = call.variables.get('KUBECONFIG') ?? `${call.variables.get('HOME') ?? '/root'}/.kube/config`;
  // Any kubeconfig makes kubectl the administrator, so a student's pod can't use one.
  const isConfigured = !student && files.read(kubeconfig) !== undefined;
  const argv = call.words.slice(1);
  if (!isConfigured && files.read(`${ACCOUNT}/token`) === undefined && !argv.includes('--client')) {
    call.err('The connection to the server localhost:8080 was refused - did you specify the right host or port?\n');
    return 1;
  }
  const client = new ClosableClient(actor, connect(), {
    user: isConfigured ? 'kubernetes-admin' : allowedAccount(io, student),
    userAgent: 'kubectl',
    qps: 50,
    burst: 300,
  });
  if (!isConfigured) client.pod = boundPodOf(io);
  const context = {
    client,
    student,
    ...(isConfigured ? { kubeconfig } : { namespace: files.read(`${ACCOUNT}/namespace`) ?? 'default' }),
    ...kubectlIo(call, files),
  };
  try {
    return (yield* runKubectl(context, argv, call.input)).exitCode;
  } finally {
    client.close();
  }
}

/** The token's signature isn't checked, so a student's pod can only use the accounts of its own namespace. */
function allowedAccount(io: ProgramIo, student: string | undefined): string {
  const account = accountOf(io);
  return !student || account.startsWith(`system:serviceaccount:${student}:`) ? account : ANONYMOUS;
}
