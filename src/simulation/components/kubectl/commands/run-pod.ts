import { quote } from '../../../apimachinery/go-format.ts';
import { readJson } from '../../../apimachinery/json-syntax.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { applyJsonPatch } from '../../../apimachinery/patch/json-patch.ts';
import { applyStrategicMergePatch } from '../../../apimachinery/patch/strategic.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { refuses } from '../../../contracts/leniency.ts';
import type { Process } from '../../../engine/index.ts';
import { kindSchema } from '../../../kinds/schema/structure.ts';
import { bool, changeFlags, duration, int, required, text, texts } from '../arguments/flags.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { dryRunOf } from '../change.ts';
import type { Command, Invocation } from '../command.ts';
import { createObject } from '../create-object.ts';
import { runAttached } from './run-attached.ts';
import { fail, failWith, usage } from '../errors.ts';
import { recordFlag } from '../record.ts';
import type { Session } from '../session.ts';

/**
 * A valid image reference. Only the host may contain uppercase letters. Source: github.com/distribution/reference,
 * regexp.go.
 */
const REFERENCE =
  /^(?:[A-Za-z0-9][\w.-]*(?::\d+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*(?::\w[\w.-]{0,127})?(?:@[A-Za-z][\w+.-]*:[0-9a-fA-F]{32,})?$/;

/** Source: kubectl cmd/run/run.go and pkg/generate/versioned/run.go. */
export const run: Command = {
  name: 'run',
  takesDashed: true,
  flags: [
    recordFlag,
    ...changeFlags,
    required(text('image')),
    text('image-pull-policy'),
    text('port'),
    bool('expose'),
    texts('env', 'e'),
    text('labels', 'l'),
    texts('annotations'),
    text('overrides'),
    text('override-type', undefined, 'merge'),
    text('restart', undefined, 'Always'),
    bool('command'),
    bool('stdin', 'i'),
    bool('tty', 't'),
    bool('rm'),
    bool('attach'),
    bool('quiet', 'q'),
    bool('privileged'),
    bool('leave-stdin-open'),
    text('field-manager'),
    bool('save-config'),
    int('grace-period', -1),
    duration('timeout'),
    duration('pod-running-timeout', '1m0s'),
  ],
  *run(session, invocation) {
    const { args, flags, path } = invocation;
    const isRewritten = session.release.has('RewrittenRun');
    const refuse = (text: string, values = ''): never =>
      isRewritten ? fail(text + (values && `, valid values are: ${values}`)) : usage(text, path);
    if (args.length === 0) refuse('NAME is required for run');
    if (flags.text('image') === '') fail(`--image is required`);
    if (!REFERENCE.test(flags.text('image')))
      fail(`${isRewritten ? 'invalid' : 'Invalid'} image name "${flags.text('image')}": invalid reference format`);
    if (flags.bool('tty') && !flags.bool('stdin') && refuses(session.leniency, 9))
      refuse('-i/--stdin is required for containers with -t/--tty=true');
    if (flags.bool('rm') && !attached(flags)) refuse('--rm should only be used for attached containers');
    if (attached(flags) && dryRunOf(flags) !== 'none')
      refuse("--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)");
    if (!restartPolicies.includes(flags.text('restart')))
      refuse(`invalid restart policy: ${flags.text('restart')}`, restartPolicies.join(', '));
    if (flags.bool('expose') && flags.text('port') === '') refuse('--port must be set when exposing a service');
    if (!['', ...pullPolicies].includes(flags.text('image-pull-policy')))
      refuse(`invalid image pull policy: ${flags.text('image-pull-policy')}`, pullPolicies.join(', '));
    if (!/^[+-]?\d*$/.test(flags.text('port')))
      fail(
        isRewritten ? '--port must be a number' : `strconv.Atoi: parsing ${quote(flags.text('port'))}: invalid syntax`,
      );
    const pod = podOf(session, invocation, args[0]);
    const exposesLast = isRewritten && !attached(flags);
    if (flags.bool('expose') && !exposesLast) yield* exposePod(session, flags, args[0]);
    if (attached(flags)) return yield* runAttached(session, flags, pod);
    yield* createObject(session, flags, builtIn('', 'pods'), pod, 'kubectl-run', { remembersDryRuns: false });
    if (flags.bool('expose') && exposesLast) yield* exposePod(session, flags, args[0]);
  },
};

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const pullPolicies = ['Always', 'IfNotPresent', 'Never'];

const attached = (flags: Flags): boolean => flags.bool('attach') || flags.bool('stdin') || flags.bool('tty');

function podOf(session: Session, { args, dashed, flags }: Invocation, name: string): KubeObject {
  const words = [...args.slice(1), ...(dashed ?? [])];
  const labels = flags.text('labels') ? pairs(flags.text('labels')) : { run: name };
  const annotations =
    flags.list('annotations').length > 0
      ? { annotations: Object.assign({}, ...flags.list('annotations').map(pairs)) as Record<string, string> }
      : {};
  const port = flags.text('port');
  const env = flags
    .list('env')
    .map((pair) =>
      !pair.includes('=')
        ? fail(`invalid env: ${pair}`)
        : { name: pair.split('=')[0], value: pair.slice(pair.indexOf('=') + 1) },
    );
  const container = {
    name,
    image: flags.text('image'),
    ...(flags.text('image-pull-policy') ? { imagePullPolicy: flags.text('image-pull-policy') } : {}),
    ...(words.length > 0 ? { [flags.bool('command') ? 'command' : 'args']: words } : {}),
    ...(port ? { ports: [{ containerPort: Number(port) }] } : {}),
    ...(env.length > 0 ? { env } : {}),
    ...(flags.bool('stdin') ? { stdin: true, stdinOnce: true } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
    resources: {},
    ...(flags.bool('privileged') ? { securityContext: { privileged: true } } : {}),
  };
  const pod: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      creationTimestamp: null as unknown as string,
      name,
      namespace: session.namespace,
      ...(Object.keys(labels).length > 0 ? { labels } : {}),
      ...annotations,
    },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: flags.text('restart') },
    status: {},
  };
  return flags.text('overrides') === ''
    ? pod
    : registered(overridden(pod, flags.text('overrides'), flags.text('override-type')));
}

function registered(pod: KubeObject): KubeObject {
  if (kindSchema(pod.apiVersion, pod.kind) === undefined)
    fail(
      `no kind ${quote(pod.kind)} is registered for version ${quote(pod.apiVersion)} in scheme "pkg/scheme/scheme.go:28"`,
    );
  return pod;
}

function overridden(pod: KubeObject, overrides: string, type: string): KubeObject {
  if (!['merge', 'json', 'strategic'].includes(type)) fail(`invalid override type: ${type}`);
  const patch = patchOf(overrides, type);
  if (type === 'json') return patched(applyJsonPatch(pod, patch));
  if (type === 'strategic') return patched(applyStrategicMergePatch(pod, patch, 'Pod'));
  const { containers, ...spec } = (patch as KubeObject).spec ?? {};
  const merged = applyStrategicMergePatch(pod, { ...patch, spec }, 'Pod') as KubeObject;
  return containers === undefined ? merged : { ...merged, spec: { ...merged.spec, containers } };
}

/** Source: evanphx/json-patch, MergePatch and DecodePatch; apimachinery strategicpatch, StrategicMergePatch. */
function patchOf(overrides: string, type: string): object {
  const read = readJson(overrides);
  if ('value' in read) return read.value as object;
  return fail(type === 'json' ? read.error : type === 'strategic' ? 'invalid JSON document' : 'Invalid JSON Patch');
}

const patched = (result: object | Status): KubeObject =>
  isStatusFailure(result) ? failWith(result) : (result as KubeObject);

/** 'a=b,c=d' to a map. */
export function pairs(list: string): Record<string, string> {
  if (list === '') return {};
  return Object.fromEntries(
    list.split(',').map((pair) => {
      const at = pair.indexOf('=');
      if (at < 0) fail(`unexpected label spec: ${pair}`);
      return [pair.slice(0, at), pair.slice(at + 1)];
    }),
  );
}

function* exposePod(session: Session, flags: Flags, name: string): Process<void> {
  const port = Number(flags.text('port'));
  const service: KubeObject = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { creationTimestamp: null as unknown as string, name, namespace: session.namespace },
    spec: {
      ports: [{ port, protocol: 'TCP', targetPort: port }],
      selector: flags.changed('labels') ? pairs(flags.text('labels')) : { run: name },
    },
    status: { loadBalancer: {} },
  };
  yield* createObject(session, flags, builtIn('', 'services'), service, 'kubectl-run');
}
