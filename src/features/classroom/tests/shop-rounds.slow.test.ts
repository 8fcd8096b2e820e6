import { afterAll, beforeAll, expect, it } from 'vitest';
import type { RoundId, ShopSettings, ShopsView } from '../../../protocol/host/class-shops.ts';
import { eventually, type Person, ServedClass } from './served-class.ts';
import { playFailure, shopsOf, step, tap } from './shop-class.ts';

const TIMEOUT_MS = 180_000;
let served: ServedClass;
const students: Person[] = [];

beforeAll(async () => {
  served = await ServedClass.start(['--class']);
  for (let index = 0; index < 30; index++) {
    students.push(await served.join(`Student ${index}`));
    students[index]!.send({ type: 'frames', on: false });
  }
}, TIMEOUT_MS);
afterAll(() => served.server.close());

const verdicts = (entries: ShopsView['entries']) =>
  [...new Set(entries.map(({ result }) => `${result!.outcome} ${result!.reason}`))].sort();

/** The students take the answers in turn. Returns the shops of each answer. */
async function play(round: RoundId, answers: readonly Partial<ShopSettings>[]) {
  const { moment, poll } = await step(served.teacher, 'start', { round });
  expect(Object.values(moment.shops).map(({ health }) => health)).toEqual(Array(30).fill('up'));
  await Promise.all(students.map((student, index) => tap(student, answers[index % answers.length]!)));
  for (const student of students.slice(4)) await student.request('PUT', `polls/${poll}/answers/me`, { choice: 0 });
  const { entries, phase } = await playFailure(served.teacher);
  expect([phase, entries.filter(({ predictsUp }) => predictsUp).length]).toEqual(['result', 26]);
  return answers.map((_, answer) => entries.filter((_entry, index) => index % answers.length === answer));
}

it(
  'keeps two of each up when a node loses power, and calls one cart lucky at best',
  { timeout: TIMEOUT_MS },
  async () => {
    const [good, tempting] = await play('power', [{ shop: 2, cart: 2 }, { shop: 3 }]);
    expect(verdicts(good!)).toEqual(['up spread']);
    const { moment } = await shopsOf(served.teacher);
    for (const { id, result } of tempting!) {
      const { node } = moment.shops[id]!.pods.find(({ app }) => app === 'cart')!;
      expect(result).toMatchObject({ outcome: node === 'node-2' ? 'down' : 'lucky', facts: { app: 'cart', node } });
    }
    const revised = await step(served.teacher, 'again');
    expect(revised).toMatchObject({ phase: 'prepare', attempt: 2 });
    expect(revised.entries[1]!.setup!.settings).toMatchObject({ shop: 3, cart: 1 });
    await Promise.all(students.map((student) => tap(student, { shop: 2, cart: 2 })));
    expect(verdicts((await playFailure(served.teacher)).entries)).toEqual(['up spread']);
  },
);

it('stops a broken release only with a readiness probe', { timeout: TIMEOUT_MS }, async () => {
  const groups = await play('release', [{ readiness: true }, { liveness: true }, {}, { shop: 3, cart: 3 }]);
  expect(groups.map(verdicts)).toEqual([['up heldBack'], ['down onlyLiveness'], ['down noProbe'], ['untested noRoom']]);
});

it('serves triple the load only with more CPU for the shop', { timeout: TIMEOUT_MS }, async () => {
  const answers = [{ shop: 3, cart: 3 }, { shop: 4 }, { cpu: 200 }, { autoscaler: true }, { cart: 4 }];
  const [even, ...groups] = await play('load', answers);
  expect(groups.map(verdicts)).toEqual([['up enoughCpu'], ['up enoughCpu'], ['up scaledUp'], ['failing tooLittleCpu']]);
  for (const verdict of verdicts(even!)) expect(verdict).toMatch(/^(failing|lucky) noHeadroom$/);
});

it('rehearses with 30 labeled shops that stay out of the roster', { timeout: TIMEOUT_MS }, async () => {
  await step(served.teacher, 'end');
  const { teacher, server } = await ServedClass.start(['--class']);
  try {
    await step(teacher, 'start', { round: 'release', rehearsal: true });
    await eventually(async () => expect((await shopsOf(teacher)).entries.at(-1)!.predictsUp).toBeDefined());
    const { entries } = await playFailure(teacher);
    expect(entries.filter(({ isComputer }) => isComputer)).toHaveLength(30);
    expect(verdicts(entries)).toEqual(['down noProbe', 'down onlyLiveness', 'untested noRoom', 'up heldBack']);
    expect((await teacher.request('GET', 'class')).body.students).toEqual([]);
  } finally {
    await server.close();
  }
});
