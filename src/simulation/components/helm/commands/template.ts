import type { Dict } from '../../../apimachinery/go-template/values.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, strings, text, texts } from '../../kubectl/arguments/flags.ts';
import { type Chart, type ChartFiles, missingDependencies } from '../chart/chart.ts';
import { matchesGlob } from '../chart/glob.ts';
import { definitionsOf, joinDocuments, sortDocuments } from '../chart/manifests.ts';
import { withDependencies } from '../chart/values.ts';
import { type Command, type Helm, isDryRun, isLenient, writeFile } from '../command.ts';
import { fail, messageOf } from '../error.ts';
import { boolFlags } from '../flags.ts';
import { resourcesIn } from '../release/resources.ts';
import { checkReleaseName } from '../release/storage.ts';
import { givenValues, localChart, valueFlags } from './inputs.ts';
import { lenientDeployFlags, newReleaseFlags } from './install-flags.ts';
import { installableChart, releaseName } from './install.ts';
import { render } from './rendering.ts';

const isOnline = ({ flags }: Helm): boolean => flags.bool('validate') || flags.text('dry-run') === 'server';

function* renderDocuments(
  helm: Helm,
  name: string,
  chart: Chart,
  values: Dict,
): Process<ReturnType<typeof sortDocuments>> {
  const { flags } = helm;
  let outputs: ChartFiles = new Map();
  try {
    outputs = yield* render(helm, {
      chart,
      values,
      name,
      revision: 1,
      isUpgrade: flags.bool('is-upgrade'),
      isOnline: isOnline(helm),
    });
    return sortDocuments(outputs, helm.context.onNote);
  } catch (error) {
    if (messageOf(error).includes('(Kubeglass limit')) throw error;
    if (!flags.bool('debug')) fail(`${messageOf(error)}\n\nUse --debug flag to render out invalid YAML`);
    helm.session.out(
      joinDocuments(
        [...outputs].flatMap(([path, manifest]) =>
          manifest.trim() && !path.endsWith('NOTES.txt') ? { path, manifest } : [],
        ),
      ),
    );
    throw error;
  }
}

function* template(helm: Helm): Process<void> {
  const { flags, session } = helm;
  const name = releaseName(helm, 'release-name');
  if (!isLenient(helm)) {
    if (flags.changed('dry-run') && !isDryRun(helm))
      fail(`invalid dry-run value ("${flags.text('dry-run')}"). Must be "server" or "client"`);
    checkReleaseName(name);
  }
  const [given, values] = [installableChart(helm), yield* givenValues(helm)];
  const chart = withDependencies(given, values);
  const rendered = yield* renderDocuments(helm, name, chart, values);
  if (isOnline(helm) && !isLenient(helm)) yield* resourcesIn(helm, joinDocuments(rendered.documents));
  const documents = [...(flags.bool('include-crds') ? definitionsOf(chart) : []), ...rendered.documents];
  const hooks = rendered.hooks.filter(
    ({ events }) => !flags.bool('no-hooks') && !(flags.bool('skip-tests') && events.includes('test')),
  );
  const all = [...documents, ...hooks];
  if (flags.changed('output-dir')) {
    const folder = flags.text('output-dir') + (flags.bool('release-name') ? `/${name}` : '');
    for (const path of new Set(all.map((one) => one.path))) {
      writeFile(helm, `${folder}/${path}`, joinDocuments(all.filter((one) => one.path === path)));
      session.line(`wrote ${folder}/${path}`);
    }
  } else if (flags.changed('show-only')) {
    for (const pattern of flags.list('show-only')) {
      const chosen = all.filter(({ path }) => matchesGlob(pattern, path.slice(path.indexOf('/') + 1)));
      session.line(joinDocuments(chosen).trim() || fail(`could not find template ${pattern} in chart`));
    }
  } else session.out(`${joinDocuments(documents).trim()}\n${joinDocuments(hooks)}`);
}

/** Differs: `helm lint` checks only that the chart loads, has its dependencies and renders valid YAML. */
function* findings(helm: Helm, path: string, values: Dict): Process<string[]> {
  const found: string[] = [];
  let place = 'Chart.yaml';
  try {
    const chart = localChart(helm, path);
    if (!chart.metadata.icon) found.push('[INFO] Chart.yaml: icon is recommended');
    for (const { name } of missingDependencies(chart))
      found.push(`[WARNING] ${path}: chart directory is missing these dependencies: ${name}`);
    place = 'templates/';
    const onRefusal = (message: string): void => void found.push(`[INFO] Missing required value: ${message}`);
    sortDocuments(
      yield* render(helm, {
        chart: withDependencies(chart, values),
        values,
        name: 'test-release',
        revision: 1,
        isUpgrade: false,
        isOnline: false,
        onRefusal,
      }),
      helm.context.onNote,
    );
  } catch (error) {
    found.push(`[ERROR] ${place}: ${messageOf(error)}`);
  }
  return found;
}

function* lint(helm: Helm): Process<void> {
  const [paths, values] = [helm.args.length > 0 ? helm.args : ['.'], yield* givenValues(helm)];
  const isQuiet = helm.flags.bool('quiet');
  let [failed, shown] = [0, 0];
  for (const path of paths) {
    const found = (yield* findings(helm, path, values)).filter((line) => !isQuiet || !line.startsWith('[INFO]'));
    if (isQuiet && found.length === 0) continue;
    shown++;
    helm.session.line([`==> Linting ${path}`, ...found, ''].join('\n'));
    failed += Number(
      found.some((line) => line.startsWith('[ERROR]') || (helm.flags.bool('strict') && line.startsWith('[WARNING]'))),
    );
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (shown > 0) helm.session.line(failed > 0 ? fail(summary) : summary);
}

export const templateCommands: readonly Command[] = [
  {
    name: 'template',
    usage: '[NAME] CHART',
    summary: "Print a chart's objects without installing them",
    flags: [
      texts('show-only', 's'),
      strings('api-versions', 'a'),
      text('kube-version'),
      text('output-dir'),
      ...boolFlags('include-crds is-upgrade skip-tests release-name'),
      { ...bool('validate'), deprecated: "use '--dry-run=server' instead" },
      ...boolFlags('hide-notes render-subchart-notes').map((flag) => ({
        ...flag,
        deprecated: "this flag has no effect for 'helm template' and will be removed in Helm 5",
      })),
      ...newReleaseFlags,
    ],
    lenientFlags: lenientDeployFlags,
    offline: true,
    run: template,
  },
  {
    name: 'lint',
    usage: '[CHART...]',
    summary: 'Check that charts render',
    flags: [...valueFlags, ...boolFlags('strict quiet skip-schema-validation with-subcharts'), text('kube-version')],
    offline: true,
    run: lint,
  },
];
