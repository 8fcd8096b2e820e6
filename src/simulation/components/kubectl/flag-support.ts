import { Support, type Verdict } from '../../contracts/support.ts';
import { type Flag, globalFlags } from './arguments/flags.ts';

/**
 * The flags that kubectl accepts and that no command uses. `apply/wait` is `kubectl apply --wait`, and a name alone
 * stands for every command. tests/architecture/kubectl-flags.test.ts checks that all other flags are used, and
 * not only validated.
 */
export const kubectlFlags = new Support({
  title: "kubectl's flags",
  // The shell's kubectl command reads this one, because it chooses the file.
  implemented: 'kubeconfig',
  implementedText: 'every flag in `--help` that is not listed here',
  inert: `cache-dir chunk-size disable-compression insecure-skip-tls-verify log-flush-frequency use-protocol-buffers
    api-resources/cached apply/openapi-patch cp/retries diff/concurrency logs/insecure-skip-tls-verify-backend
    plugin/list/name-only taint/validate`,
  noted: {
    'certificate-authority client-certificate client-key username password tls-server-name':
      "the kubeconfig's setting is used",
    'v vmodule': 'nothing more is logged',
    [`apply/cascade apply/grace-period apply/timeout apply/wait replace/cascade replace/grace-period replace/timeout
      replace/wait run/timeout`]: 'objects are deleted as they are without it',
    [`attach/pod-running-timeout cluster-info/dump/pod-running-timeout exec/pod-running-timeout logs/pod-running-timeout
      port-forward/pod-running-timeout scale/timeout`]: "kubectl doesn't wait",
    'explain/output': 'the output is in the plaintext format',
    'expose/override-type': 'the overrides are a strategic merge patch',
    [`match-server-version profile profile-output warnings-as-errors windows-line-endings config/set/set-raw-bytes
      config/view/merge cp/no-preserve edit/save-config exec/filename exec/kustomize exec/recursive expose/node-port
      logs/ignore-errors run/leave-stdin-open wait/local`]: 'it has no effect',
  },
  unsupported: {
    [`apply/applyset debug/custom delete/interactive edit/output-patch kustomize/enable-helm proxy/api-prefix
      proxy/unix-socket proxy/www apply/overwrite diff/prune set/selector/resource-version`]: "the command doesn't run",
  },
});

/** The verdict on a flag of a command such as `kubectl rollout undo`. It's `unknown` for a flag that is read. */
export function flagVerdict(path: string, flag: Flag): Verdict {
  const { name } = flag;
  const own = kubectlFlags.check(`${path.replace(/^kubectl ?/, '').replaceAll(' ', '/')}/${name}`, `--${name}`);
  // `debug --profile` has nothing to do with the global flag of that name.
  const hidesGlobal = globalFlags.some((one) => one.name === name && one !== flag);
  return own.status !== 'unknown' || hidesGlobal ? own : kubectlFlags.check(name, `--${name}`);
}
