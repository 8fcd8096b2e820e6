import { compareStrings } from '../../../apimachinery/equality.ts';
import { goDuration } from '../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { milliValue, value } from '../../../apimachinery/quantity.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import { timeToUs } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, selectorFlag, text } from '../arguments/flags.ts';
import { builtIn, type Mapping } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import type { Command, Invocation } from '../command.ts';
import { fail, failWith } from '../errors.ts';
import type { Session } from '../session.ts';
import { alignTabs, tableTabs } from '../tabwriter.ts';

const flags = [
  selectorFlag,
  text('field-selector'),
  bool('all-namespaces', 'A'),
  bool('containers'),
  bool('no-headers'),
  text('sort-by'),
  bool('sum'),
  bool('use-protocol-buffers'),
];
const nodeFlags = [selectorFlag, bool('no-headers'), text('sort-by'), bool('use-protocol-buffers')];

const GROUP = 'metrics.k8s.io';
const MIB = 1_048_576;
/** How long a new pod can go without metrics before that's an error. */
const PATIENCE_US = 120_000_000;

const metricsOf = (resource: 'pods' | 'nodes'): Mapping => ({
  group: GROUP,
  version: 'v1beta1',
  resource,
  kind: resource === 'pods' ? 'PodMetrics' : 'NodeMetrics',
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: resource === 'pods',
  subresources: [],
});

interface Usage {
  readonly cpu: string;
  readonly memory: string;
}

/** An output row and its sort keys. */
interface Row {
  readonly cells: readonly string[];
  readonly name: string;
  readonly cpu: number;
  readonly memory: number;
}

/** Queries the metrics API, failing if it isn't installed. */
function* measured(
  session: Session,
  mapping: Mapping,
  namespace: string,
  name: string | undefined,
  given: Flags,
): Process<readonly KubeObject[]> {
  const { code, body } = yield* session.fetch(`/apis/${GROUP}/v1beta1`);
  if (code === 404 || code === 503) fail('Metrics API not available');
  if (code !== 200) failWith(body as Status);
  const fieldSelector = mapping.namespaced ? given.text('field-selector') : '';
  const query = {
    labelSelector: given.text('selector') || undefined,
    ...(fieldSelector === '' ? {} : { fieldSelector }),
  };
  const found =
    name === undefined ? yield* session.list(mapping, namespace, query) : yield* session.get(mapping, namespace, name);
  if (isStatusFailure(found)) return failWith(found);
  return (name === undefined ? found : [found]) as readonly KubeObject[];
}

function check(args: readonly string[], given: Flags, what: 'pod' | 'node'): void {
  if (!['', 'cpu', 'memory'].includes(given.text('sort-by'))) fail('--sort-by accepts only cpu or memory');
  if (args.length === 0 || (given.text('selector') === '' && (what === 'node' || given.text('field-selector') === '')))
    return;
  fail(
    what === 'pod' ? 'only one of NAME or selector can be provided' : 'only one of NAME or --selector can be provided',
  );
}

const sumOf = (usages: readonly Usage[]): { cpu: number; memory: number } =>
  usages.reduce((sum, usage) => ({ cpu: sum.cpu + milliValue(usage.cpu), memory: sum.memory + value(usage.memory) }), {
    cpu: 0,
    memory: 0,
  });

const amounts = ({ cpu, memory }: { readonly cpu: number; readonly memory: number }): string[] => [
  `${cpu}m`,
  `${Math.floor(memory / MIB)}Mi`,
];

/** Sorts by name, or by highest usage first. */
function sorted(rows: readonly Row[], by: string): readonly Row[] {
  const compare = (a: Row, b: Row): number =>
    by === 'cpu' ? b.cpu - a.cpu : by === 'memory' ? b.memory - a.memory : compareStrings(a.name, b.name);
  return [...rows].sort(compare);
}

/** Every cell ends in a tab, the last one too: the real lines end in spaces. */
function print(session: Session, lines: readonly (readonly string[])[]): void {
  session.line(alignTabs(lines.map((cells) => cells.map((cell) => `${cell}\t`).join('')).join('\n'), tableTabs));
}

/** Source: kubernetes v1.32 kubectl/pkg/cmd/top/top_pod.go. */
const pod: Command = {
  name: 'pod',
  aliases: ['pods', 'po'],
  flags,
  *run(session, { args, flags: given }: Invocation) {
    check(args, given, 'pod');
    const everywhere = given.bool('all-namespaces');
    const namespace = everywhere ? '' : session.namespace;
    const list = yield* measured(session, metricsOf('pods'), namespace, args[0], given);
    if (list.length === 0) return yield* explainNothing(session, everywhere, given);
    const apart = given.bool('containers');
    const rows = list.flatMap(({ metadata, containers }): Row[] => {
      const all = containers as readonly { name: string; usage: Usage }[];
      const place = everywhere ? [metadata.namespace!] : [];
      const name = `${everywhere ? `${metadata.namespace}/` : ''}${metadata.name}`;
      const total = sumOf(all.map(({ usage }) => usage));
      if (!apart) return [{ ...total, name, cells: [...place, metadata.name!, ...amounts(total)] }];
      const each = all.map((one): Row => ({
        ...sumOf([one.usage]),
        name: one.name,
        cells: [...place, metadata.name!, one.name, ...amounts(sumOf([one.usage]))],
      }));
      return sorted(each, given.text('sort-by')).map((row) => ({ ...row, ...total, name }));
    });
    const header = [
      ...(everywhere ? ['NAMESPACE'] : []),
      ...(apart ? ['POD'] : []),
      'NAME',
      'CPU(cores)',
      'MEMORY(bytes)',
    ];
    const lines = [
      ...(given.bool('no-headers') ? [] : [header]),
      ...sorted(rows, given.text('sort-by')).map(({ cells }) => cells),
    ];
    if (given.bool('sum')) lines.push(...sumLines(list, header.length));
    print(session, lines);
  },
};

function sumLines(list: readonly KubeObject[], width: number): string[][] {
  const total = sumOf(
    list.flatMap(({ containers }) => (containers as readonly { usage: Usage }[]).map(({ usage }) => usage)),
  );
  const blank = (count: number): string[] => Array.from({ length: count }, () => '');
  return [
    [...blank(width - 2), '________', '________'],
    [...blank(width - 2), ...amounts(total)],
  ];
}

/**
 * Explains an empty result: there are no pods, the pods are too new, or metrics are missing. Source:
 * verifyEmptyMetrics.
 */
function* explainNothing(session: Session, everywhere: boolean, given: Flags): Process<void> {
  const pods = yield* session.list(builtIn('', 'pods'), session.namespace, {
    labelSelector: given.text('selector') || undefined,
    fieldSelector: given.text('field-selector') || undefined,
  });
  if (isStatusFailure(pods)) return failWith(pods);
  for (const { metadata } of pods as readonly KubeObject[]) {
    const ageUs = session.nowUs - timeToUs(metadata.creationTimestamp)!;
    if (ageUs > PATIENCE_US)
      fail(`Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${goDuration(ageUs)}`);
  }
  if ((pods as readonly KubeObject[]).length > 0) fail('metrics not available yet');
  session.err(everywhere ? 'No resources found\n' : `No resources found in ${session.namespace} namespace.\n`);
}

/** Source: kubernetes v1.32 kubectl/pkg/cmd/top/top_node.go. */
const node: Command = {
  name: 'node',
  aliases: ['nodes', 'no'],
  flags: nodeFlags,
  *run(session, { args, flags: given }: Invocation) {
    check(args, given, 'node');
    const list = yield* measured(session, metricsOf('nodes'), '', args[0], given);
    if (list.length === 0) fail('metrics not available yet');
    const found =
      args.length > 0
        ? yield* session.get(builtIn('', 'nodes'), '', args[0])
        : yield* session.list(builtIn('', 'nodes'), '', { labelSelector: given.text('selector') || undefined });
    if (isStatusFailure(found)) return failWith(found);
    const nodes = new Map(
      (args.length > 0 ? [found as KubeObject] : (found as readonly KubeObject[])).map((one) => [
        one.metadata.name!,
        one.status?.allocatable as Usage | undefined,
      ]),
    );
    const rows = list.map(({ metadata, usage }): Row => {
      const name = metadata.name!;
      const total = sumOf([usage as Usage]);
      const allocatable = nodes.get(name);
      nodes.delete(name);
      const share = (part: number, whole: number): string => `${Math.floor((part * 100) / whole)}%`;
      const [cpu, memory] = amounts(total);
      return {
        ...total,
        name,
        cells: allocatable
          ? [
              name,
              cpu,
              share(total.cpu, milliValue(allocatable.cpu)),
              memory,
              share(total.memory, value(allocatable.memory)),
            ]
          : [name, cpu, memory],
      };
    });
    // Nodes without metrics are shown as unknown.
    const silent = [...nodes.keys()].map((name) => [name, ...Array.from({ length: 4 }, () => '<unknown>')]);
    const header = ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'];
    print(session, [
      ...(given.bool('no-headers') ? [] : [header]),
      ...sorted(rows, given.text('sort-by')).map(({ cells }) => cells),
      ...silent,
    ]);
  },
};

export const top: Command = { name: 'top', subcommands: [node, pod] };
