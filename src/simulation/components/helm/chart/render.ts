import { compareStrings } from '../../../apimachinery/equality.ts';
import { Budget } from '../../../apimachinery/go-template/budget.ts';
import { type Source, TemplateError } from '../../../apimachinery/go-template/error.ts';
import { Templates } from '../../../apimachinery/go-template/templates.ts';
import {
  type Dict,
  fn,
  FunctionError,
  type Functions,
  type Value,
  weightOf,
  withMethods,
} from '../../../apimachinery/go-template/values.ts';
import { RandomStream } from '../../../engine/index.ts';
import { fail } from '../error.ts';
import { payForYaml } from '../functions/encodings.ts';
import { libraryFunctions } from '../functions/index.ts';
import { baseName } from '../functions/strings.ts';
import { meets } from '../functions/versions.ts';
import { type Chart, type ChartFiles, dataFiles } from './chart.ts';
import { type Capabilities, capabilitiesObject, chartObject, filesObject } from './objects.ts';
import { computeValues } from './values.ts';

export interface RenderOptions extends Capabilities {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly isUpgrade: boolean;
  readonly nowUs: number;
  /** Decides what the random functions return. */
  readonly seed: string;
  /** See `TemplateOptions`. */
  readonly hasLooseLiterals?: boolean;
  /** Without it, `lookup` finds nothing. */
  readonly lookup?: (apiVersion: string, kind: string, namespace: string, name: string) => Value;
  /** If set, `required` and `fail` call this instead of failing. */
  readonly onRefusal?: (message: string) => void;
}

/** The chart itself refused its values, with `required` or `fail`. */
class Refusal extends FunctionError {}

interface Renderable extends Source {
  readonly scope: Dict;
  readonly folder: string;
}

const NO_VALUE = '<no value>';
const isPartial = (path: string): boolean => baseName(path).startsWith('_');

/**
 * Renders the templates of a chart from `withDependencies`. Returns their output by path, such as
 * `web/charts/db/templates/service.yaml`. Throws HelmError or LimitError.
 */
export function renderTemplates(chart: Chart, given: Dict, options: RenderOptions, budget = new Budget()): ChartFiles {
  const { kubeVersion } = chart.metadata;
  if (kubeVersion && !meets(options.kubeVersion, kubeVersion))
    fail(`chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${options.kubeVersion}`);
  const depthOf = ({ name }: Source): number => name.split('/').length;
  // The last definition of a name wins, so a parent's comes after its subcharts'.
  const all = renderablesOf(budget, chart, given, options).sort(
    (a, b) => depthOf(b) - depthOf(a) || compareStrings(b.name, a.name),
  );
  const templates = templatesFor(options, budget);
  try {
    for (const source of all) templates.add(source);
    const outputs = new Map<string, string>();
    for (const { name, scope, folder } of all.filter((one) => !isPartial(one.name))) {
      scope['Template'] = { Name: name, BasePath: `${folder}/templates` };
      outputs.set(name, templates.execute(name, scope).replaceAll(NO_VALUE, ''));
      payForYaml(budget, outputs.get(name)!);
    }
    return new Map([...outputs].sort(([a], [b]) => compareStrings(a, b)));
  } catch (error) {
    if (error instanceof TemplateError) fail(describe(error));
    throw error;
  }
}

function renderablesOf(budget: Budget, root: Chart, given: Dict, options: RenderOptions): Renderable[] {
  const { name: Name, namespace: Namespace, revision, isUpgrade } = options;
  const shared = {
    Release: {
      Name,
      Namespace,
      Revision: BigInt(revision),
      IsInstall: !isUpgrade,
      IsUpgrade: isUpgrade,
      Service: 'Helm',
    },
    Capabilities: capabilitiesObject(options),
  };
  const all: Renderable[] = [];
  const visit = (chart: Chart, values: Dict, folder: string): Dict => {
    const subcharts = chart.subcharts.map((subchart) => {
      const { name } = subchart.metadata;
      return [name, visit(subchart, values[name] as Dict, `${folder}/charts/${name}`)] as const;
    });
    budget.spend(20 * chart.files.size);
    const scope = {
      ...shared,
      Values: withMethods(values, { AsMap: fn('', () => values) }),
      Chart: chartObject(chart, chart === root),
      Files: filesObject(dataFiles(chart)),
      Subcharts: Object.fromEntries(subcharts),
    };
    for (const [path, text] of chart.files)
      if (path.startsWith('templates/') && (chart.metadata.type !== 'library' || isPartial(path)))
        all.push({ name: `${folder}/${path}`, text, scope, folder });
    return scope;
  };
  const values = computeValues(root, given, budget);
  visit(root, values, root.metadata.name);
  return all;
}

function templatesFor(
  { nowUs, seed, lookup = () => ({}), onRefusal, hasLooseLiterals }: RenderOptions,
  budget: Budget,
): Templates {
  const random = new RandomStream(seed);
  const refuseValues = (message: string): string => {
    if (!onRefusal) throw new Refusal(message);
    budget.spend(100 + message.length);
    return (onRefusal(message), '');
  };
  const functions: Functions = {
    ...libraryFunctions(nowUs, (bound) => random.int(bound)),
    include: fn('sa', (name, data) => templates.execute(name, data)),
    tpl: fn('sa', (text, data) => templates.executeOnce({ name: 'gotpl', text }, data).replaceAll(NO_VALUE, ''), {
      call: 10,
    }),
    required: fn('sa', (message, value) => (value === null || value === '' ? refuseValues(message) : value)),
    fail: fn('s', refuseValues),
    lookup: fn(
      'ssss',
      (...query) => {
        const found = lookup(...query);
        budget.spend(2 * weightOf(found));
        return found;
      },
      { call: 10, character: 1 / 4 },
    ),
  };
  const templates: Templates = new Templates(functions, { missingKey: 'zero', hasLooseLiterals }, budget);
  return templates;
}

/** Helm's wording, with a paragraph for each template on the way to the error. */
function describe(error: TemplateError): string {
  if (error.context === undefined) return `parse error at (${error.position}): ${error.reason}`;
  let root: Error = error;
  while (root.cause instanceof Error) root = root.cause;
  if (root instanceof Refusal) return `execution error at (${error.position}): ${root.message}`;
  const { position, context, reason, cause } = error;
  const rest =
    cause instanceof TemplateError ? `:\n${describe(cause)}` : cause ? `${reason && ': '}${root.message}` : '';
  return `${position}\n  ${context}:\n    ${reason}${rest}`;
}
