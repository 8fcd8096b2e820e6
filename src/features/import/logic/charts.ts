import { isSubstitute, remoteChart } from '../../../simulation/components/helm/chart/catalog.ts';
import { type ChartFiles, loadSource, missingDependencies } from '../../../simulation/components/helm/chart/chart.ts';
import { definitionsOf, joinDocuments, sortDocuments } from '../../../simulation/components/helm/chart/manifests.ts';
import { apiVersionsOf } from '../../../simulation/components/helm/chart/objects.ts';
import { renderTemplates } from '../../../simulation/components/helm/chart/render.ts';
import { withDependencies } from '../../../simulation/components/helm/chart/values.ts';
import { kinds } from '../../../simulation/kinds/registry.ts';
import { LATEST_VERSION } from '../../../protocol/index.ts';
import type { ImportFile, ImportProblem } from './types.ts';
import { chartPasteNotes } from '../../../simulation/components/helm/chart/paste-mistakes.ts';

/**
 * Renders a chart's files, or its archive, with its default values, as a release that has the chart's name. A missing
 * dependency is replaced by a built-in chart. Adds to `problems` instead of throwing.
 */
export function renderChart(path: string, source: ChartFiles | string, problems: ImportProblem[]): ImportFile[] {
  try {
    const own = loadSource(source, path);
    const added = missingDependencies(own).map(({ repository = '', name }) => remoteChart(repository, name));
    const chart = withDependencies({ ...own, subcharts: [...own.subcharts, ...added] }, {});
    for (const { metadata } of chart.subcharts.filter(isSubstitute))
      problems.push({ path, message: `Kubeglass used its small substitute for the dependency ${metadata.name}.` });
    const name = chart.metadata.name.toLowerCase();
    const capabilities = { kubeVersion: `v${LATEST_VERSION}.0`, apiVersions: apiVersionsOf(kinds) };
    const release = { name, namespace: 'default', revision: 1, isUpgrade: false };
    const { documents, hooks } = sortDocuments(
      renderTemplates(chart, {}, { ...release, ...capabilities, nowUs: 0, seed: name }),
    );
    const installed = hooks.filter(({ events }) => events.some((event) => event.endsWith('-install')));
    return [{ path: `${path} (output)`, text: joinDocuments([...definitionsOf(chart), ...documents, ...installed]) }];
  } catch (error) {
    problems.push({
      path,
      message: [(error as Error).message, ...chartPasteNotes(source, path)].join(' ').replace(/\n */g, ' '),
    });
    return [];
  }
}
