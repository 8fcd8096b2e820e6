import { sha256Hex } from '../../../apimachinery/sha256.ts';
import { toYaml } from '../../../../yaml/index.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { bool, int } from '../../kubectl/arguments/flags.ts';
import { remoteChart } from '../chart/catalog.ts';
import { archiveOf, type Chart, missingDependencies, versionedName } from '../chart/chart.ts';
import { type Command, type Helm, writeFile } from '../command.ts';
import { fail } from '../error.ts';
import { meets } from '../functions/versions.ts';
import { findChart, localChart } from './inputs.ts';
import { shortened, table } from './output.ts';
import { downloadFlags, urlOf } from './repositories.ts';

/** Packages a chart's dependencies into its `charts` folder. Differs: `helm dependency build` ignores Chart.lock. */
function updateDependencies(helm: Helm, folder: string): void {
  const { metadata, files } = localChart(helm, folder);
  const fetched = (metadata.dependencies ?? []).flatMap(({ name, version = '', repository }) => {
    if (!repository) return [];
    const alias = /^(?:@|alias:)(.*)/.exec(repository)?.[1];
    const path = /^file:\/\/(.*)/.exec(repository)?.[1];
    const chart = path
      ? localChart(helm, path.startsWith('/') ? path : `${folder}/${path}`)
      : remoteChart(alias ? urlOf(helm, alias) : repository, name, version);
    if (version !== '' && !meets(chart.metadata.version, version))
      fail(`can't get a valid version for dependency ${name}: ${chart.metadata.version} doesn't match ${version}`);
    return { name, repository, chart };
  });
  if (fetched.length === 0) return;
  for (const { name, chart } of fetched) {
    for (const path of files.keys())
      if (/^charts\/([^/]*?)-v?\d+\.[^/]*\.tgz$/.exec(path)?.[1] === name) helm.context.removeFile(`${folder}/${path}`);
    writeFile(helm, `${folder}/charts/${versionedName(chart.metadata)}.tgz`, archiveOf(chart));
  }
  const dependencies = fetched.map(({ name, repository, chart }) => ({
    name,
    repository,
    version: chart.metadata.version,
  }));
  const digest = `sha256:${sha256Hex(JSON.stringify(dependencies))}`;
  writeFile(helm, `${folder}/Chart.lock`, toYaml({ dependencies, digest, generated: formatTime(helm.session.nowUs) }));
  helm.session.line(`Saving ${fetched.length} charts\nDeleting outdated charts`);
}

/** Finds a chart, and fails if it lacks a dependency that `--dependency-update` doesn't add. */
export function completeChart(helm: Helm, reference: string): Chart {
  let chart = findChart(helm, reference);
  if (helm.flags.bool('dependency-update') && missingDependencies(chart).length > 0) {
    updateDependencies(helm, reference);
    chart = findChart(helm, reference);
  }
  const missing = missingDependencies(chart).map(({ name }) => name);
  if (missing.length > 0)
    fail(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    );
  return chart;
}

export const dependencyCommands: readonly Command[] = [
  {
    name: 'dependency|dep|dependencies update|up|build',
    usage: '[CHART]',
    summary: "Put the dependencies of Chart.yaml into the chart's charts folder",
    flags: [bool('skip-refresh'), bool('verify'), ...downloadFlags],
    lenientFlags: [bool('devel'), bool('pass-credentials')],
    offline: true,
    *run(helm) {
      updateDependencies(helm, helm.args[0] ?? '.');
    },
  },
  {
    name: 'dependency|dep|dependencies list|ls',
    usage: '[CHART]',
    summary: "List a chart's dependencies",
    flags: [int('max-col-width', 80)],
    offline: true,
    *run(helm) {
      const [folder = '.'] = helm.args;
      const { metadata, subcharts, files } = localChart(helm, folder);
      if (!metadata.dependencies?.length) return helm.session.line(`WARNING: no dependencies at ${folder}/charts`);
      const rows = metadata.dependencies.map(({ name, version = '', repository = '' }) => {
        const found = subcharts.find((one) => one.metadata.name === name)?.metadata.version;
        const present = files.has(`charts/${name}/Chart.yaml`) ? 'unpacked' : 'ok';
        return [
          name,
          version,
          repository,
          !found ? 'missing' : meets(found, version || '*') ? present : 'wrong version',
        ].map((cell) => shortened(helm, cell));
      });
      helm.session.line(table([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows]));
    },
  },
];
