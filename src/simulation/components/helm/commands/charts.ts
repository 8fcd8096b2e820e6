import { toYaml } from '../../../../yaml/index.ts';
import { bool, text } from '../../kubectl/arguments/flags.ts';
import { substituteNote } from '../chart/catalog.ts';
import { archiveOf, type Chart, versionedName, withMetadata } from '../chart/chart.ts';
import { definitionsOf } from '../chart/manifests.ts';
import { starterChart } from '../built-in/starter.ts';
import { type Command, type Helm, note, writeFile } from '../command.ts';
import { fail } from '../error.ts';
import { textFlags } from '../flags.ts';
import { baseName } from '../functions/strings.ts';
import { completeChart } from './dependencies.ts';
import { chartFlags, findChart, namedChart } from './inputs.ts';
import { downloadFlags } from './repositories.ts';

function writeFolder(helm: Helm, folder: string, files: Iterable<readonly [string, string]>): void {
  for (const [path, content] of files) {
    const target = `${folder}/${path}`;
    if (helm.context.readFile(target) !== undefined)
      helm.session.err(`WARNING: File "${helm.context.absolutePath(target)}" already exists. Overwriting.\n`);
    writeFile(helm, target, content);
  }
}

/** Returns the archive's absolute path. */
function writeArchive(helm: Helm, chart: Chart): string {
  const path = helm.context.absolutePath(`${helm.flags.text('destination')}/${versionedName(chart.metadata)}.tgz`);
  writeFile(helm, path, archiveOf(chart));
  return path;
}

const parts: Readonly<Record<string, readonly [what: string, read: (chart: Chart) => string | undefined]>> = {
  chart: ['Chart.yaml', ({ metadata }) => toYaml(metadata)],
  values: ['default values', ({ files }) => files.get('values.yaml')],
  readme: ['README', ({ files }) => [...files].find(([path]) => /^readme(\.md|\.txt)?$/i.test(path))?.[1]],
  crds: [
    'CustomResourceDefinitions',
    (chart) =>
      definitionsOf(chart)
        .map(({ manifest }) => manifest)
        .join('\n---\n'),
  ],
};

const show = (part: string): Command => ({
  name: `show|inspect ${part}`,
  usage: 'CHART',
  summary: part === 'all' ? 'Print everything about a chart' : `Print a chart's ${parts[part][0]}`,
  flags: part === 'values' ? [...chartFlags, text('jsonpath')] : chartFlags,
  offline: true,
  *run(helm) {
    const chart = findChart(helm, helm.args[0]);
    const chosen = part === 'all' ? Object.values(parts) : [parts[part]];
    helm.session.out(
      chosen
        .flatMap(([, read]) => read(chart) || [])
        .map((content) => `${content}\n`)
        .join('---\n'),
    );
  },
});

const destination = text('destination', 'd', '.');

export const chartCommands: readonly Command[] = [
  {
    name: 'create',
    usage: 'NAME',
    summary: 'Write a new chart to start from',
    flags: [text('starter', 'p')],
    offline: true,
    *run(helm) {
      const [folder] = helm.args;
      const name = baseName(helm.context.absolutePath(folder));
      if (!/^[\w.-]+$/.test(name)) fail('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
      helm.session.line(`Creating ${folder}`);
      writeFolder(helm, folder, Object.entries(starterChart(name)));
      helm.context.makeDirectory(`${folder}/charts`);
    },
  },
  ...[...Object.keys(parts), 'all'].map(show),
  {
    name: 'pull|fetch',
    usage: 'CHART...',
    summary: 'Save a built-in chart as an archive, or with --untar, as a folder',
    flags: [bool('untar'), bool('prov'), text('untardir', undefined, '.'), destination, ...chartFlags],
    offline: true,
    *run(helm) {
      const { flags } = helm;
      const parent = flags.text('untardir').replace(/^(?!\/)/, () => `${flags.text('destination')}/`);
      for (const chart of helm.args.map((reference) => namedChart(helm, reference))) {
        const folder = helm.context.absolutePath(`${parent}/${chart.metadata.name}`);
        if (!flags.bool('untar')) writeArchive(helm, chart);
        else if (helm.context.listFiles(folder))
          fail(`failed to untar: a file or directory with the name ${folder} already exists`);
        else writeFolder(helm, folder, chart.files);
        note(helm, substituteNote(chart));
      }
    },
  },
  {
    name: 'package',
    usage: 'CHART...',
    summary: "Save a chart's folder as an archive",
    flags: [
      destination,
      ...textFlags('version app-version key passphrase-file'),
      bool('dependency-update', 'u'),
      bool('sign'),
      ...downloadFlags,
    ],
    offline: true,
    *run(helm) {
      const [version, appVersion] = [helm.flags.text('version'), helm.flags.text('app-version')];
      for (const path of helm.args) {
        const chart = withMetadata(completeChart(helm, helm.context.absolutePath(path)), {
          ...(version && { version }),
          ...(appVersion && { appVersion }),
        });
        helm.session.line(`Successfully packaged chart and saved it to: ${writeArchive(helm, chart)}`);
      }
    },
  },
];
