import { expect, test } from 'vitest';
import { isAnswer, pollRoutes, Polls } from './polls.ts';
import { ClassStore } from './state.ts';

const app = pollRoutes();
const from = (remoteAddress: string) => ({ incoming: { socket: { remoteAddress } } });
async function put(path: string, body: unknown): Promise<[number, unknown]> {
  const response = await app.request(path, { method: 'PUT', body: JSON.stringify(body) }, from('192.0.2.1'));
  return [response.status, await response.json()];
}

test('a poll counts the last answer of each telephone', async () => {
  expect(await put('/q', { choices: 3 })).toEqual([200, { counts: [0, 0, 0] }]);
  for (const [voter, choice] of [
    ['a', 0],
    ['b', 2],
    ['a', 1],
  ])
    expect(await put(`/q/answers/${voter}`, { choice })).toEqual([200, {}]);
  expect(await (await app.request('/q')).json()).toEqual({ counts: [0, 1, 1] });
  // Opening the same poll again keeps its answers.
  expect(await put('/q', { choices: 3 })).toEqual([200, { counts: [0, 1, 1] }]);
});

test.each([
  ['/q', { choices: 7 }, 'choices: must be a number from 2 to 6'],
  ['/q', { choices: 3, round: 3 }, 'round:'],
  ['/q', { choices: 3, closed: 'yes' }, 'closed:'],
  ['/q', null, 'choices:'],
  ['/a%20b', { choices: 2 }, 'poll: must be'],
  ['/q/answers/c', { choice: 3 }, 'choice: must be a number from 0 to 2'],
  ['/q/answers/c', { choice: '1' }, 'choice:'],
  ['/q/answers/%2F', { choice: 1 }, 'voter: must be'],
  ['/other/answers/c', { choice: 1 }, 'poll: it has ended'],
])('PUT %s %j is refused by name', async (path, body, reason) => {
  const [status, answer] = await put(path, body);
  expect([status, (answer as { error: string }).error]).toEqual([400, expect.stringContaining(reason)]);
});

test("an answer to the first vote that arrives late doesn't count in the second", async () => {
  await put('/late', { choices: 2 });
  await put('/late/answers/a', { choice: 0, round: 1 });
  await put('/late', { choices: 2, round: 2 });
  expect(await put('/late/answers/b', { choice: 0, round: 1 })).toEqual([403, { error: 'round: that vote is over' }]);
  await put('/late/answers/a', { choice: 1, round: 2 });
  expect(await (await app.request('/late')).json()).toMatchObject({ firstCounts: [1, 0], counts: [0, 1] });
});

test('old polls go, and nobody fills the memory with voters', () => {
  const polls = new Polls();
  for (let index = 0; index <= 200; index++) polls.open(`q${index}`, 2);
  expect([polls.counts('q0'), polls.counts('q1')]).toEqual([undefined, [0, 0]]);
  for (let voter = 0; voter < 2_000; voter++) polls.answer('q1', `v${voter}`, 0, `192.0.2.${voter % 200}`);
  expect(polls.answer('q1', 'late', 0, '192.0.2.250')?.error).toContain('voter:');
  expect(polls.answer('q1', 'v7', 1, '192.0.2.7')).toBeUndefined();
  expect(polls.counts('q1')).toEqual([1_999, 1]);
});

test('a client that votes too fast is told to retry, while other clients and changed answers still count', async () => {
  const limited = pollRoutes(new Polls(() => 0));
  const vote = async (voter: string, address = '192.0.2.1', choice = 0): Promise<Response> =>
    limited.request(`/q/answers/${voter}`, { method: 'PUT', body: JSON.stringify({ choice }) }, from(address));
  await limited.request('/q', { method: 'PUT', body: '{"choices":2}' });
  for (let voter = 0; voter < 100; voter++) expect((await vote(`v${voter}`)).status).toBe(200);
  const refused = await vote('one-more');
  expect([refused.status, refused.headers.get('retry-after')]).toEqual([429, '1']);
  expect((await vote('student', '192.0.2.2')).status).toBe(200);
  expect((await vote('v0', '192.0.2.1', 1)).status).toBe(200);
  expect(await (await limited.request('/q')).json()).toEqual({ counts: [100, 1] });
});

test.each([
  ['one IPv4 address', () => '192.0.2.1'],
  ['loopback addresses', (index: number) => `::ffff:127.0.0.${index % 250}`],
  ['one IPv6 subnet', (index: number) => (index % 2 ? `2001:db8::${index}` : `2001:db8:0:0:1:2:3:${index}`)],
])('a patient client with %s cannot fill a poll', (_, addressOf) => {
  let nowMs = 0;
  const polls = new Polls(() => (nowMs += 1_000));
  polls.open('q', 2);
  for (let index = 0; index < 2_001; index++) polls.answer('q', `v${index}`, 0, addressOf(index));
  expect(polls.answer('q', 'student', 1, '2001:db8:0:1::1')).toBeUndefined();
  expect(polls.counts('q')).toEqual([500, 1]);
});

test('a class of 300 behind one address is counted within 40 seconds', () => {
  let nowMs = 0;
  const polls = new Polls(() => nowMs);
  polls.open('q', 2);
  for (; nowMs <= 40_000; nowMs += 1_000)
    for (let student = 0; student < 300; student++) polls.answer('q', `s${student}`, student % 2, '192.0.2.1');
  expect(polls.counts('q')).toEqual([150, 150]);
});

test('who may only watch answers, and begins no poll', () => {
  expect(isAnswer('PUT', '/kubeglass/v1/polls/q/answers/a')).toBe(true);
  for (const [method, url] of [
    ['PUT', '/kubeglass/v1/polls/q'],
    ['POST', '/kubeglass/v1/polls/q/answers/a'],
    ['PUT', '/kubeglass/v1/polls/q/answers/a/../../../clock'],
    ['PUT', '/api/v1/nodes/kubeglass/v1/polls/q/answers/a'],
  ])
    expect(isAnswer(method, url)).toBe(false);
});

test('a second vote starts only once, and both votes survive a restart', () => {
  const store = new ClassStore();
  const polls = new Polls(undefined, store);
  polls.open('q', 2);
  for (const choice of [0, 1]) {
    polls.answer('q', 'ada', choice, '192.0.2.1');
    polls.change('q', { round: 2 });
  }
  expect(new Polls(undefined, store).view('q', 'ada')).toEqual({ round: 2, firstCounts: [1, 0], counts: [0, 1], firstChoice: 0, choice: 1 });
});

test('a question that was skipped can still be asked, without its solution', async () => {
  await put('/skipped', { choices: 2, revealed: true, closed: true, solution: { right: 1, explanations: [] } });
  expect(await put('/skipped', { choices: 2, revealed: false })).toEqual([200, { counts: [0, 0] }]);
});

test('clearing a poll discards both votes, and opens the first one again', () => {
  const polls = new Polls();
  polls.open('q', 2);
  polls.answer('q', 'ada', 0, 'ada');
  polls.change('q', { round: 2, closed: true });
  polls.change('q', { clear: true });
  polls.answer('q', 'bo', 1, 'bo');
  expect(polls.view('q', 'ada')).toEqual({ counts: [0, 1] });
});

test("the votes on a class's slides are cleared at once, and an activity's predictions stay", async () => {
  const polls = new Polls();
  const ids = ['slide-1-a', 'slide-7-b', 'shops-1'];
  for (const id of ids) {
    polls.open(id, 2);
    polls.answer(id, 'ada', 1, '192.0.2.1');
  }
  await pollRoutes(polls).request('/', { method: 'DELETE' });
  expect(ids.map((id) => polls.counts(id)![1])).toEqual([0, 0, 1]);
});
