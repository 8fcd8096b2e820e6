import { Budget, MAX_STEPS } from '../../../apimachinery/go-template/budget.ts';
import { TemplateError } from '../../../apimachinery/go-template/error.ts';
import { Templates } from '../../../apimachinery/go-template/templates.ts';
import { type Dict, fromObject, type Value } from '../../../apimachinery/go-template/values.ts';
import { apiVersionOf } from '../../../apimachinery/group.ts';
import { limitMessage } from '../../../apimachinery/limit-error.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { kinds } from '../../../kinds/registry.ts';
import { discover } from '../../kubectl/arguments/discovered.ts';
import { isSubstitute, substituteNote, unreadValues } from '../chart/catalog.ts';
import { type Chart, type ChartFiles, chartsIn } from '../chart/chart.ts';
import { apiVersionsOf } from '../chart/objects.ts';
import { type RenderOptions, renderTemplates } from '../chart/render.ts';
import { checked, type Helm, isDryRun, isLenient, note } from '../command.ts';
import { fail } from '../error.ts';
import { libraryFunctions } from '../functions/index.ts';
import { mappingFor } from '../release/resources.ts';

const MAX_LOOKUPS = 100;
/** The renderings that `lookup` cuts short can use this many budgets in all. */
const REPEATED_BUDGETS = 2;
/** Older sessions weren't charged for most work, so their charts get a larger budget. */
const LENIENT_STEPS = 20 * MAX_STEPS;

type Query = Parameters<NonNullable<RenderOptions['lookup']>>;

/** Templates can't wait for the API server, so `lookup` stops the rendering, which starts over with the answer. */
class PendingLookup extends Error {}

export interface Rendering extends Pick<RenderOptions, 'name' | 'revision' | 'isUpgrade' | 'onRefusal'> {
  /** From `withDependencies`. */
  readonly chart: Chart;
  readonly values: Dict;
  /** Whether the cluster is asked for its APIs. */
  readonly isOnline: boolean;
}

function* lookUp(helm: Helm, [apiVersion, kind, namespace, name]: Query): Process<unknown> {
  const context = 'error calling lookup';
  const mapping =
    (yield* mappingFor(helm, apiVersion, kind)) ??
    fail(`${context}: the server has no kind "${kind}" in version "${apiVersion}"`);
  if (name === '')
    return { apiVersion, kind: `${kind}List`, items: checked(yield* helm.session.list(mapping, namespace), context) };
  const reply = yield* helm.session.get(mapping, namespace, name);
  return isNotFound(reply) ? {} : checked(reply, context);
}

function noteLimits(helm: Helm, { chart, values }: Rendering): void {
  const [all, unread] = [chartsIn(chart), unreadValues(chart, values)];
  for (const one of all.filter(isSubstitute)) note(helm, substituteNote(one));
  if (unread.length > 0)
    note(helm, `the substitute ignores ${unread.join(', ')}. "helm show values" lists what it reads.`);
  if (all.some(({ files }) => files.has('values.schema.json')) && !helm.flags.bool('skip-schema-validation'))
    note(helm, "values.schema.json isn't simulated, so the values aren't checked against it.");
}

/** The result of `--name-template`, or '' without it. */
export function renderName({ flags, session }: Helm): string {
  const text = flags.text('name-template');
  if (!text.includes('{{')) return text;
  const draw = session.client.actor.engine.naming.next('helm', 'name-template');
  const templates = new Templates(libraryFunctions(session.nowUs, draw), { missingKey: 'invalid' });
  try {
    return templates.executeOnce({ name: 'name-template', text }, undefined);
  } catch (error) {
    if (error instanceof TemplateError) fail(error.message);
    throw error;
  }
}

/** Renders a chart for the current cluster and namespace. */
export function* render(helm: Helm, rendering: Rendering): Process<ChartFiles> {
  const { session, flags, context } = helm;
  const { chart, values, isOnline, name } = rendering;
  noteLimits(helm, rendering);
  // Without a cluster, Helm knows the built-in groups, but not their kinds.
  const served = isOnline ? apiVersionsOf([...kinds, ...(yield* discover(session))]) : kinds.map(apiVersionOf);
  const answers = new Map<string, unknown>();
  const lookup = (...query: Query): Value => {
    if (!answers.has(JSON.stringify(query))) throw new PendingLookup(JSON.stringify(query));
    return fromObject(answers.get(JSON.stringify(query)));
  };
  const options: RenderOptions = {
    ...rendering,
    namespace: session.namespace,
    hasLooseLiterals: isLenient(helm),
    nowUs: session.nowUs,
    seed: String(session.client.actor.engine.naming.next('helm', `${session.namespace}/${name}`)(0x7fffffff)),
    kubeVersion: flags.text('kube-version') || (context.serverRelease ?? session.release).gitVersion,
    apiVersions: [...new Set([...served, ...flags.list('api-versions')])],
    ...(isOnline && (!isDryRun(helm) || flags.text('dry-run') === 'server') && { lookup }),
  };
  const limit = isLenient(helm) ? LENIENT_STEPS : MAX_STEPS;
  const repeated = new Budget(REPEATED_BUDGETS * limit, 'the template does too much work between its lookups');
  while (answers.size <= MAX_LOOKUPS) {
    const budget = new Budget(limit);
    try {
      return renderTemplates(chart, values, options, budget);
    } catch (error) {
      if (!(error instanceof PendingLookup)) throw error;
      repeated.spend(budget.steps);
      answers.set(error.message, yield* lookUp(helm, JSON.parse(error.message) as Query));
    }
  }
  return fail(limitMessage('the chart looks up too many objects', String(MAX_LOOKUPS)));
}
