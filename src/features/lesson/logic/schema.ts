import * as z from 'zod/mini';
import { fault, faultTypes, traffic } from '../../../protocol/commands/commands.ts';
import { decimal, instant, meets, only, text, whole, type Taken } from '../../../protocol/validation/schema.ts';
import { stageView, story, target } from '../../../protocol/teaching/slide-file.ts';
import { MAX_NAME, MAX_NOTES } from '../../../protocol/teaching/slide.ts';

// The fields of a lesson file. docs/LESSON-FORMAT.md describes each one.

const MAX_TEXT = 2_000;
const MAX_SCRIPT = 50_000;

const pattern = (expression: RegExp, example: string) => text().check(z.regex(expression, example));
const optional = z.optional;
const many = <Item extends z.ZodMiniType>(item: Item, most = 50) => z.array(item).check(z.maxLength(most));

const id = pattern(/^[a-z0-9][a-z0-9-]{0,62}$/, 'lowercase letters, digits and hyphens');
const language = z.enum(['en', 'ko']);
const duration = pattern(/^\d{1,5}(ms|s|m)$/, '500ms, 10s, 5m');
const percentage = pattern(/^(100|\d{1,2})%$/, '0% to 100%');
const scalar = z.union([text(MAX_TEXT), z.number(), z.boolean()]);
const prose = text(MAX_TEXT);

const messagePattern = only({
  method: optional(text()),
  from: optional(text()),
  to: optional(text()),
  about: optional(text()),
});
export type MessagePattern = Taken<typeof messagePattern>;

const queryFields = {
  get: optional(text()),
  namespace: optional(text()),
  selector: optional(text()),
  node: optional(text()),
  ready: optional(z.boolean()),
  status: optional(text()),
  where: optional(text(MAX_TEXT)),
  pick: optional(z.enum(['first', 'last'])),
  jsonpath: optional(text(MAX_TEXT)),
  cel: optional(text(MAX_TEXT)),
  users: optional(text()),
  answered: optional(percentage),
  failed: optional(percentage),
  machine: optional(text()),
  powered: optional(z.boolean()),
  link: optional(text()),
  cut: optional(z.boolean()),
  process: optional(text()),
  state: optional(z.enum(['running', 'frozen', 'stopped'])),
  event: optional(text()),
  decision: optional(text()),
  fault: optional(fault.shape.fault),
  about: optional(text()),
  param: optional(text()),
  time: optional(z.boolean()),
  message: optional(messagePattern),
  command: optional(text(MAX_TEXT)),
  output: optional(text(MAX_TEXT)),
  inCommand: optional(z.boolean()),
  latest: optional(z.boolean()),
  after: optional(duration),
  since: optional(id),
  for: optional(duration),
};
const query = only(queryFields);
/** Reads something from the cluster. */
export type Query = Taken<typeof query>;

const comparisons = {
  equals: optional(scalar),
  matches: optional(text(MAX_TEXT)),
  atLeast: optional(z.union([z.number(), text()])),
  atMost: optional(z.union([z.number(), text()])),
  count: optional(z.union([whole(0, 1_000_000), pattern(/^(>=|<=|>|<)\s?\d{1,6}$/, "3, '>= 2', '< 5'")])),
  exists: optional(z.boolean()),
};
const simple = only({ ...queryFields, ...comparisons });

/** A query with what it must find, or a combination of such queries. */
export interface Test extends Taken<typeof simple> {
  readonly any?: readonly Test[] | undefined;
  readonly all?: readonly Test[] | undefined;
  readonly not?: Test | undefined;
}
const nested: z.ZodMiniType<Test> = z.lazy(() => test);
const testFields = { ...simple.shape, any: optional(many(nested)), all: optional(many(nested)), not: optional(nested) };
const test: z.ZodMiniType<Test> = only(testFields);

/** How a condition or a test counts in a graded task. */
const gradingFields = { weight: optional(whole(1, 100)), hidden: optional(z.boolean()) };

const condition = only({ ...testFields, label: optional(prose), otherwise: optional(prose), ...gradingFields });
const keepCondition = only({ ...condition.shape, until: optional(id), permanent: optional(z.boolean()) });
export type Condition = Taken<typeof keepCondition>;

const withoutType = <Shape extends z.core.$ZodShape>({ type: _, ...shape }: Shape) => shape;
const action = z.union([
  text(MAX_SCRIPT),
  only(withoutType(fault.shape)),
  only({ apply: text(MAX_SCRIPT) }),
  only({
    traffic: traffic.shape.service,
    requestsPerSecond: traffic.shape.requestsPerSecond,
    port: traffic.shape.port,
    path: traffic.shape.path,
    host: traffic.shape.host,
  }),
  only({ sleep: duration }),
]);
/** Something that a learner can do. A string is input for the terminal. */
export type Action = Taken<typeof action>;
const actions = z.union([action, many(action)]);

const valueName = pattern(/^[a-zA-Z]\w*$/, 'podName');
const values = z.record(valueName, query);

const expectation = { within: optional(duration), otherwise: optional(prose) };
const testStep = z.union([
  only({
    run: text(MAX_SCRIPT),
    output: optional(text(MAX_TEXT)),
    exitCode: optional(whole(0, 255)),
    fails: optional(z.boolean()),
    ...expectation,
  }),
  only({ expect: test, ...expectation }),
  only({ values, ...expectation }),
  only({ keep: test, otherwise: optional(prose) }),
  ...action.def.options,
]);
export type TestStep = Taken<typeof testStep>;

const taskTest = only({ name: prose, steps: many(testStep), view: stageView.view, ...gradingFields });
/** Judges a task by how a copy of the learner's cluster behaves. */
export type TaskTest = Taken<typeof taskTest>;

const slowEvent = only({
  decision: queryFields.decision,
  event: queryFields.event,
  fault: queryFields.fault,
  message: queryFields.message,
  users: queryFields.users,
  probe: optional(z.enum(['readiness', 'liveness', 'startup'])),
  about: queryFields.about,
});
/** Events that play slowly. */
export type SlowEvent = Taken<typeof slowEvent>;

const slider = only({
  label: text(),
  object: pattern(/^[a-z]+\/[a-z0-9.-]+$/, 'deployment/web'),
  namespace: optional(id),
  field: pattern(/^\.?\w+(\.\w+|\[\d+\])*$/, 'spec.replicas'),
  min: z.number(),
  max: z.number(),
  step: optional(decimal(0.001, 1_000_000)),
  unit: optional(z.enum(['m', 'Mi', 'Gi', '%'])),
  afterEach: optional(text()),
});
export type Slider = Taken<typeof slider>;

const meansNames = ['faults', 'traffic', 'api', 'ssh', 'etcdctl', ...faultTypes];
const MEANS = new RegExp(`^(kubectl [a-z-]+|${meansNames.join('|')})$`);
// The first check lists the choices in the error, and the second puts the pattern in the JSON Schema.
const means = text().check(
  meets((name) => MEANS.test(name), 'choice', `kubectl VERB, ${meansNames.join(', ')}`),
  z.regex(MEANS),
);
/** What homework may use besides the defaults, and what it may not. */
const meansFields = { allow: optional(many(means)), forbid: optional(many(means)) };

const choiceText = { text: scalar, why: optional(prose) };

const slide = only({
  atUs: instant,
  scenario: optional(z.record(z.string(), z.unknown())),
  selected: optional(target),
  panel: optional(text(40)),
  tempo: optional(z.union([z.literal('auto'), decimal(0.01, 10_000)])),
  story: optional(story),
  message: optional(whole(0, Number.MAX_SAFE_INTEGER)),
  covered: optional(z.boolean()),
  title: optional(text(MAX_NAME)),
  text: optional(text(MAX_NOTES)),
});

const scenario = z.record(z.string(), z.unknown());
const filePath = pattern(/^\w[\w.-]*(\/\w[\w.-]*)*$/, 'web.yaml, base/web.yaml');
const files = z.record(filePath, text(MAX_SCRIPT));

const manifest = only({
  objects: optional(many(pattern(/^[a-z]+\/[\w.{}-]+$/, 'deployment/web'), 10)),
  text: optional(text(MAX_SCRIPT)),
  file: optional(filePath),
  fields: optional(many(pattern(/^\w+(\.\w+)*$/, 'image, spec.strategy'))),
  replace: optional(z.boolean()),
  force: optional(z.boolean()),
});
/** What the editor in a task's step holds. */
export type GoalManifest = Taken<typeof manifest>;

const bound = whole(0, 1_000_000);
const variable = z.union([
  many(z.union([text(), z.number()])),
  only({ min: bound, max: bound, step: optional(whole(1, 1_000_000)) }),
]);
/** The values that a seed picks from. */
export type Variable = Taken<typeof variable>;

/** The fields that only a task of a graded lesson has. */
export const gradedTaskFields = {
  points: optional(whole(1, 1_000)),
  domain: optional(id),
  competencies: optional(many(id)),
  revisit: optional(many(id)),
  variables: optional(z.record(valueName, variable)),
  scenario: optional(scenario),
  files: optional(files),
  diagnosis: optional(many(z.union([text(MAX_SCRIPT), only({ run: text(MAX_SCRIPT), output: text(MAX_TEXT) })]), 20)),
  explanation: optional(text(MAX_NOTES)),
};

const domains = z.record(id, text());
const grading = only({
  timeLimit: optional(duration),
  hints: optional(z.boolean()),
  solutions: optional(z.boolean()),
  exam: optional(z.boolean()),
  passPercent: optional(whole(1, 100)),
  domains: optional(domains),
  handedOut: optional(z.boolean()),
});
/** The rules of a graded lesson. */
export type Grading = Taken<typeof grading>;

export const stepBlock = only({
  id: optional(id),
  show: optional(many(text())),
  ...stageView,
  panel: optional(z.enum(['terminal', 'manifest', 'events', 'requests', 'metrics'])),
  setup: optional(actions),
  waiting: optional(prose),
  wait: optional(many(condition)),
  verify: optional(many(condition)),
  timeout: optional(duration),
  slow: optional(many(slowEvent)),
  speed: optional(decimal(0.1, 10)),
  countdown: optional(duration),
  runs: optional(many(only({ label: text(), yours: id, kubernetes: id }), 3)),
  values: optional(values),
  message: optional(messagePattern),
  story: optional(only({ id: z.enum(['birth', 'choice', 'loss', 'rollout', 'request']), about: text() })),
  compare: optional(z.union([z.boolean(), z.literal('open')])),
  slider: optional(slider),
  manifest: optional(manifest),
  check: optional(many(condition)),
  keep: optional(many(keepCondition)),
  tests: optional(many(taskTest, 10)),
  remarks: optional(many(only({ when: test, text: prose }))),
  solvedBy: optional(many(only({ when: test, text: prose }))),
  hints: optional(many(prose)),
  solution: optional(actions),
  solved: optional(prose),
  showSolution: optional(z.boolean()),
  accepts: optional(many(actions)),
  rejects: optional(many(actions)),
  ...meansFields,
  choices: optional(many(only({ ...choiceText, correct: optional(z.boolean()), object: optional(text()) }), 8)),
  predict: optional(z.boolean()),
  scored: optional(z.boolean()),
  reveal: optional(id),
  looksBack: optional(id),
  notes: optional(text(MAX_NOTES)),
  slide: optional(slide),
  handout: optional(z.boolean()),
  ...gradedTaskFields,
});
export type StepBlock = Taken<typeof stepBlock>;

const titles = { title: text(), summary: optional(prose), keywords: optional(many(text())) };

export const frontMatter = only({
  kubeglass: z.literal(1),
  id,
  ...titles,
  language: optional(language),
  minutes: optional(whole(1, 600)),
  challenge: optional(z.boolean()),
  view: stageView.view,
  ...meansFields,
  startAtMs: optional(whole(1_000, 3_600_000)),
  scenario: optional(scenario),
  files: optional(files),
  graded: optional(z.union([z.literal(true), grading])),
});

export type FrontMatter = Taken<typeof frontMatter>;

export const translatedFrontMatter = only({
  kubeglass: z.literal(1),
  id,
  translation: language,
  ...titles,
  domains: optional(domains),
});

const texts = optional(many(prose));
export const translatedStepBlock = only({
  id: optional(id),
  waiting: optional(prose),
  solved: optional(prose),
  wait: texts,
  verify: texts,
  check: texts,
  keep: texts,
  labels: texts,
  runs: texts,
  tests: optional(many(only({ name: prose, otherwise: texts }), 10)),
  remarks: texts,
  solvedBy: texts,
  hints: texts,
  choices: optional(many(only(choiceText), 8)),
  slider: optional(text()),
  explanation: gradedTaskFields.explanation,
  notes: optional(text(MAX_NOTES)),
});
export type TranslatedStepBlock = Taken<typeof translatedStepBlock>;
