import { bool, fileFlags, strings, text, texts } from '../../arguments/flags.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Invocation } from '../../command.ts';
import { fail } from '../../errors.ts';

export const debugFlags = [
  ...fileFlags,
  text('image'),
  text('copy-to'),
  text('container', 'c'),
  strings('set-image'),
  texts('env'),
  text('target'),
  bool('replace'),
  bool('same-node'),
  bool('share-processes', undefined, true),
  text('profile', undefined, 'legacy'),
  bool('attach'),
  bool('stdin', 'i'),
  bool('tty', 't'),
  bool('quiet', 'q'),
  bool('arguments-only'),
  text('image-pull-policy'),
  text('custom'),
  bool('keep-labels'),
  bool('keep-annotations'),
  bool('keep-liveness'),
  bool('keep-readiness'),
  bool('keep-startup'),
  bool('keep-init-containers', undefined, true),
];

const profiles = ['legacy', 'general', 'baseline', 'restricted', 'netadmin', 'sysadmin'];
const onlyWithCopy = ['replace', 'same-node', 'set-image'];

/** Source: kubectl cmd/debug/debug.go, Validate. */
export function checkDebugFlags({ args, dashed = [], flags }: Invocation): void {
  if (!profiles.includes(flags.text('profile'))) fail(`unknown profile: ${flags.text('profile')}`);
  if (flags.text('copy-to') !== '') {
    const changes = flags.text('image') !== '' || flags.list('set-image').length > 0 || dashed.length > 0;
    if (!changes) fail('you must specify --image, --set-image or command arguments.');
    if (dashed.length > 0 && flags.text('container') === '' && flags.text('image') === '')
      fail('you must specify an existing container or a new image when specifying args.');
  } else {
    if (flags.text('image') === '') fail('you must specify --image when not using --copy-to.');
    for (const name of onlyWithCopy) if (flags.changed(name)) fail(`--${name} may only be used with --copy-to.`);
  }
  if (args.length === 0 && flags.list('filename').length === 0) fail('NAME or filename is required for debug');
  if (flags.text('target') !== '' && flags.text('copy-to') !== '')
    fail('--target is incompatible with --copy-to. Use --share-processes instead.');
  if (flags.bool('tty') && !flags.bool('stdin')) fail('-i/--stdin is required for containers with -t/--tty=true');
}

/** Builds the debug container for a pod or a node. */
export function debugContainer(
  name: string,
  dashed: readonly string[] | undefined,
  flags: Flags,
  isOnNode = false,
): object {
  const env = flags.list('env').map((pair) => ({ name: pair.split('=')[0], value: pair.slice(pair.indexOf('=') + 1) }));
  const command = dashed && dashed.length > 0 ? { [flags.bool('arguments-only') ? 'args' : 'command']: dashed } : {};
  return {
    name,
    image: flags.text('image'),
    resources: {},
    terminationMessagePolicy: 'File',
    ...command,
    ...(env.length > 0 ? { env } : {}),
    ...(flags.text('image-pull-policy') ? { imagePullPolicy: flags.text('image-pull-policy') } : {}),
    ...(flags.bool('stdin') ? { stdin: true } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
    ...securityOf(flags.text('profile'), isOnNode),
  };
}

/** Returns the security context for a debug profile. Source: kubectl cmd/debug/profiles.go. */
function securityOf(profile: string, isOnNode: boolean): object {
  const capabilities = new Map<string, object | undefined>([
    ['general', isOnNode ? undefined : { capabilities: { add: ['SYS_PTRACE'] } }],
    ['netadmin', { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } }],
    ['sysadmin', { privileged: true }],
    [
      'restricted',
      {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        runAsNonRoot: true,
        seccompProfile: { type: 'RuntimeDefault' },
      },
    ],
  ]);
  const securityContext = capabilities.get(profile);
  return securityContext ? { securityContext } : {};
}
