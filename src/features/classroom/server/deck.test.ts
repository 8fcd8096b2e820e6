import { expect, test } from 'vitest';
import { freshSession, type DeckPosition, type OwnBookmark, type SimulationCommand } from '../../../protocol/index.ts';
import { deckView } from './deck.ts';
import { ClassStore } from './state.ts';

const { seed, naming, revision, topology } = freshSession();
const powerOff: SimulationCommand = { type: 'fault', fault: 'power-off', target: 'node-2' };

const deckWith = (command: SimulationCommand): OwnBookmark[] => [
  { atUs: 10, name: 'Before', cluster: { seed, naming, revision, topology, commands: [{ atUs: 15, command }], playheadUs: 99 } },
  { atUs: 20, name: 'After', view: 'network' },
  { atUs: 30, name: 'Covered', covered: true },
];

const viewAt = (slides: OwnBookmark[], position: DeckPosition) =>
  deckView(new ClassStore({ slides, position }).state, false);

test("the audience gets the slide's cluster and view, and nothing that happens later", () => {
  const [first, second, covered] = [0, 1, 2].map((at) => viewAt(deckWith(powerOff), { at, open: false }));
  expect(first!.cluster).toMatchObject({ seed, commands: [], playheadUs: 10 });
  expect(JSON.stringify([first, covered])).not.toContain('power-off');
  expect(second).toMatchObject({ cluster: { commands: [{ command: powerOff }] }, slides: [{}, { view: 'network' }] });
});

test.each<SimulationCommand>([
  { type: 'kubectl', line: 'create secret generic key --from-literal=a=b' },
  { type: 'kubectl', line: 'get pods', as: 'student-ana' },
  { type: 'import', manifest: '[]' },
  { type: 'kubectl', line: 'set env deploy/db DB_PASSWORD=made-up' },
])('a cluster with private data is withheld: %j', (command) => {
  expect(viewAt(deckWith(command), { at: 1, open: true }).cluster).toBe('withheld');
});

test('a slide without a cluster shows the shared one, unless the presenter has a private one open', () => {
  const slides = [{ atUs: 0, name: 'Plain' }];
  expect(viewAt(slides, { at: 0, open: true }).cluster).toBeUndefined();
  expect(viewAt(slides, { at: 0, open: true, private: true }).cluster).toBe('withheld');
});

test("a translation's explanations stay hidden until the answer is revealed", () => {
  const translation = { language: 'ko', name: 'Asked', why: 'Because', whyNot: ['', 'Wrong'] } as const;
  const slides = [{ atUs: 0, name: 'Question', choices: ['A', 'B'], right: 0, translation }];
  const [hidden, open] = [false, true].map((isOpen) => JSON.stringify(viewAt(slides, { at: 0, open: isOpen })));
  expect([hidden, open]).toEqual([expect.not.stringMatching(/Because|Wrong/), expect.stringMatching(/Because.*Wrong/)]);
  expect(hidden).toContain('Asked');
});
