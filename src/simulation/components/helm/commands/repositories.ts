import { toYaml } from '../../../../yaml/index.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { isDict } from '../../../apimachinery/go-template/values.ts';
import { compileGoRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { splitNames } from '../../../contracts/support.ts';
import { bool, type Flag, int, text } from '../../kubectl/arguments/flags.ts';
import { chartsAt, howToBring, remoteChart } from '../chart/catalog.ts';
import { readMap } from '../chart/chart.ts';
import { builtInCharts } from '../built-in/index.ts';
import { type Command, type Helm, note, writeFile } from '../command.ts';
import { fail } from '../error.ts';
import { outputFlag, printAs, table } from './output.ts';

interface Repository {
  readonly name: string;
  readonly url: string;
}

const pathOf = ({ context }: Helm): string => `${context.variables.get('HOME')}/.config/helm/repositories.yaml`;

function repositoriesOf(helm: Helm): Repository[] {
  const { repositories } = readMap(helm.context.readFile(pathOf(helm)) ?? '', pathOf(helm));
  return [repositories]
    .flat()
    .filter(isDict)
    .map(({ name, url }) => ({ name: textOf(name), url: textOf(url) }));
}

export const urlOf = (helm: Helm, name: string): string =>
  repositoriesOf(helm).find((one) => one.name === name)?.url ?? fail(`repo ${name} not found`);

const save = (helm: Helm, repositories: readonly Repository[]): void =>
  writeFile(helm, pathOf(helm), toYaml({ repositories }));

/** These have no effect, because nothing is downloaded. */
export const downloadFlags: readonly Flag[] = [
  ...splitNames('username password ca-file cert-file key-file').map((name) => text(name)),
  ...splitNames('devel insecure-skip-tls-verify pass-credentials plain-http').map((name) => bool(name)),
];

function search(helm: Helm, repositories: readonly Repository[], heading: string): void {
  const { flags, args } = helm;
  const keyword = args.join(' ').toLowerCase();
  const pattern = flags.bool('regexp') ? compileGoRegExp(keyword) : { test: (line: string) => line.includes(keyword) };
  if (typeof pattern === 'string') fail(pattern);
  const found = repositories
    .flatMap(({ name, url }) =>
      chartsAt(url).map(({ metadata }) => ({
        ...remoteChart(url, metadata.name, flags.text('version')).metadata,
        name: `${name}/${metadata.name}`,
      })),
    )
    .filter(({ name, description }) => pattern.test(name.toLowerCase()) || pattern.test(description!.toLowerCase()))
    .sort((a, b) => compareStrings(a.name, b.name))
    .map(({ name, version, appVersion = '', description = '' }) => ({
      name,
      version,
      app_version: appVersion,
      description,
    }));
  const width = flags.int('max-col-width') || Infinity;
  const rows = found.map((one) =>
    Object.values({
      ...one,
      description: one.description.length > width ? `${one.description.slice(0, width - 3)}...` : one.description,
    }),
  );
  printAs(
    helm,
    found,
    found.length === 0
      ? 'No results found\n'
      : table([[heading, 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...rows]),
  );
  note(
    helm,
    found.length === 0
      ? howToBring('REPO/CHART')
      : 'only the built-in substitutes are searched. Each has one version, but accepts any --version.',
  );
}

const searchFlags = [
  outputFlag,
  bool('regexp', 'r'),
  bool('versions', 'l'),
  text('version'),
  bool('devel'),
  int('max-col-width', 50),
];

export const repositoryCommands: readonly Command[] = [
  {
    name: 'repo add',
    usage: 'NAME URL',
    summary: 'Give a chart repository a name',
    flags: [bool('force-update'), ...downloadFlags],
    offline: true,
    *run(helm) {
      const [name, url] = helm.args;
      if (name.includes('/'))
        fail(`repository name (${name}) contains '/', please specify a different name without '/'`);
      if (!/^https?:\/\/./.test(url))
        fail(`"${url}" is not a valid chart repository: its URL must start with https:// or http://`);
      const all = repositoriesOf(helm);
      const old = helm.flags.bool('force-update') ? undefined : all.find((one) => one.name === name);
      if (old?.url === url) return helm.session.line(`"${name}" already exists with the same configuration, skipping`);
      if (old) fail(`repository name (${name}) already exists, please specify a different name`);
      save(helm, [...all.filter((one) => one.name !== name), { name, url }]);
      helm.session.line(`"${name}" has been added to your repositories`);
      if (chartsAt(url).length === 0) note(helm, `this repository is empty here. ${howToBring(`${name}/CHART`)}`);
    },
  },
  {
    name: 'repo list|ls',
    usage: '',
    summary: 'List your repositories',
    flags: [outputFlag],
    offline: true,
    *run(helm) {
      const all = repositoriesOf(helm);
      printAs(
        helm,
        all,
        all.length === 0
          ? 'no repositories to show\n'
          : table([['NAME', 'URL'], ...all.map(({ name, url }) => [name, url])]),
      );
    },
  },
  {
    name: 'repo remove|rm',
    usage: 'NAME...',
    summary: 'Forget repositories',
    offline: true,
    *run(helm) {
      for (const name of helm.args) {
        const all = repositoriesOf(helm);
        if (!all.some((one) => one.name === name))
          fail(all.length === 0 ? 'no repositories configured' : `no repo named "${name}" found`);
        save(
          helm,
          all.filter((one) => one.name !== name),
        );
        helm.session.line(`"${name}" has been removed from your repositories`);
      }
    },
  },
  {
    name: 'repo update|up',
    usage: '[NAME...]',
    summary: 'Refresh the lists of charts, which never change here',
    offline: true,
    *run(helm) {
      const names =
        helm.args.length > 0
          ? helm.args.filter((name) => urlOf(helm, name))
          : repositoriesOf(helm).map(({ name }) => name);
      if (names.length === 0) fail('no repositories found. You must add one before updating');
      helm.session.line('Hang tight while we grab the latest from your chart repositories...');
      for (const name of names) helm.session.line(`...Successfully got an update from the "${name}" chart repository`);
      helm.session.line('Update Complete. ⎈Happy Helming!⎈');
    },
  },
  {
    name: 'search repo',
    usage: '[KEYWORD...]',
    summary: 'Find charts in your repositories',
    flags: searchFlags,
    offline: true,
    *run(helm) {
      if (repositoriesOf(helm).length === 0) fail('no repositories configured');
      search(helm, repositoriesOf(helm), 'NAME');
    },
  },
  {
    name: 'search hub',
    usage: '[KEYWORD...]',
    summary: 'Find built-in charts and their repositories',
    flags: [...searchFlags, bool('list-repo-url')],
    offline: true,
    *run(helm) {
      const urls = new Set(builtInCharts.map(({ repositories }) => repositories[0]));
      search(
        helm,
        [...urls].map((url) => ({ name: url, url })),
        'URL',
      );
    },
  },
];
