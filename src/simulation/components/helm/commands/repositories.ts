import { toYaml } from '../../../../yaml/index.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { isDict } from '../../../apimachinery/go-template/values.ts';
import { compileGoRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { bool, duration, type Flag, int, text } from '../../kubectl/arguments/flags.ts';
import { chartsAt, howToBring, remoteChart } from '../chart/catalog.ts';
import { readMap } from '../chart/chart.ts';
import { builtInCharts } from '../built-in/index.ts';
import { type Command, type Helm, note, writeFile } from '../command.ts';
import { fail } from '../error.ts';
import { boolFlags, textFlags } from '../flags.ts';
import { outputFlag, printAs, shortened, table } from './output.ts';

interface Repository {
  readonly name: string;
  readonly url: string;
}

const pathOf = ({ context, flags }: Helm): string =>
  flags.text('repository-config') || `${context.variables.get('HOME')}/.config/helm/repositories.yaml`;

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
const accessFlags = [...textFlags('username password ca-file cert-file key-file'), bool('insecure-skip-tls-verify')];
export const downloadFlags: readonly Flag[] = [...accessFlags, bool('plain-http'), text('keyring')];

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
  if (found.length === 0 && flags.bool('fail-on-no-result')) fail('no results found');
  const rows = found.map((one) => Object.values({ ...one, description: shortened(helm, one.description) }));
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

const searchFlags = [outputFlag, bool('fail-on-no-result'), int('max-col-width', 50)];
const searchRepoFlags = [...searchFlags, bool('regexp', 'r'), bool('versions', 'l'), text('version'), bool('devel')];

export const repositoryCommands: readonly Command[] = [
  {
    name: 'repo add',
    usage: 'NAME URL',
    summary: 'Give a chart repository a name',
    flags: [
      ...boolFlags('force-update allow-deprecated-repos pass-credentials password-stdin'),
      duration('timeout'),
      ...accessFlags,
    ],
    lenientFlags: boolFlags('devel plain-http'),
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
    flags: [outputFlag, bool('no-headers')],
    offline: true,
    *run(helm) {
      const all = repositoriesOf(helm);
      printAs(
        helm,
        all,
        all.length === 0
          ? 'no repositories to show\n'
          : table([
              ...(helm.flags.bool('no-headers') ? [] : [['NAME', 'URL']]),
              ...all.map(({ name, url }) => [name, url]),
            ]),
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
    flags: [duration('timeout')],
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
    flags: searchRepoFlags,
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
    flags: [...searchFlags, bool('list-repo-url'), text('endpoint')],
    lenientFlags: searchRepoFlags,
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
