import { describe, expect, test } from 'vitest';
import { Trace } from './trace.ts';

/** Records `count` spans, the first at 10 µs. */
function talk(trace: Trace, count: number): void {
  for (let i = 1; i <= count; i++) {
    if (i % 3 === 0) trace.mark(i - 1, 'why', 'a', `reason ${i}`, '', 10 * i, { i });
    else trace.message(i - 1, 'request', 'a', 'b', `ask ${i}`, `pods/${i}`, 10 * i, 10 * i + 5);
  }
}

describe('the newest spans', () => {
  test.each([10, 5_000, 100_000])('are what they were, and older ones are gone, with room for %i', (capacity) => {
    const trace = new Trace(capacity);
    talk(trace, 12_345);
    const oldest = Math.max(1, 12_346 - capacity);
    expect(trace.get(oldest - 1)).toBeUndefined();
    expect(trace.get(12_346)).toBeUndefined();
    for (const id of [oldest, 12_344, 12_345]) {
      const span =
        id % 3 === 0
          ? { kind: 'why', actor: 'a', method: `reason ${id}`, atUs: 10 * id, params: { i: id } }
          : {
              kind: 'request',
              from: 'a',
              to: 'b',
              method: `ask ${id}`,
              about: `pods/${id}`,
              sentUs: 10 * id,
              receivedUs: 10 * id + 5,
              fate: 'flying',
            };
      expect(trace.get(id)).toMatchObject({ id, cause: id - 1, ...span });
    }
    expect(trace.range(0, trace.next).map(({ id }) => id)).toEqual(
      Array.from({ length: 12_346 - oldest }, (_, i) => oldest + i),
    );
  });

  test('know what became of a message, unless it is forgotten', () => {
    const trace = new Trace(4);
    const old = trace.message(0, 'request', 'a', 'b', 'old', '', 0, 5);
    talk(trace, 4);
    const young = trace.message(0, 'request', 'a', 'b', 'young', '', 0, 5);
    trace.settle(old, 'lost', 7);
    trace.settle(young, 'delivered', 8);
    expect(trace.get(young.id)).toMatchObject({ fate: 'delivered', receivedUs: 8 });
    expect(trace.range(0, trace.next).map((span) => ('fate' in span ? span.fate : span.kind))).toEqual([
      'flying',
      'why',
      'flying',
      'delivered',
    ]);
  });
});
