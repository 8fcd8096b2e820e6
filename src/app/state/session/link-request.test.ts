import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { askedBy, writtenInstant } from './link-request.ts';

test.each([
  ['#s=abc_-', { opens: '#s=abc_-' }],
  ['#start=ha', { opens: '#start=ha' }],
  ['#at=1:20&s=abc', { opens: '#s=abc', at: 80_000_000 }],
  ['#lesson=pod-dies&at=90', { opens: '#lesson=pod-dies', at: 90_000_000 }],
  ['#at=01:00:02.5', { opens: '', at: 3_602_500_000 }],
  ['#at=1%3A20', { opens: '', at: 80_000_000 }],
  ['#at=noon', { opens: '', at: { unreadable: 'noon' } }],
  ['#at=%E', { opens: '', at: { unreadable: '%E' } }],
  ['#slide=3&s=abc', { opens: '#s=abc', slide: 3 }],
  ['#s=abc&challenge=zero&beat=174', { opens: '#s=abc', challenge: { name: 'zero', beat: 174 } }],
  ['#start=shop&challenge=zero&beat=-1', { opens: '#start=shop', challenge: { name: 'zero' } }],
  ['#slide=0', { opens: '' }],
  ['#terminal', { opens: '' }],
  ['', { opens: '' }],
])('%s', (hash, asked) => {
  expect(askedBy(hash)).toEqual(asked);
});

test('an instant is found again to the microsecond', async () => {
  await fc.assert(
    fc.property(fc.nat(9_999 * 60_000_000), (us) => {
      expect(askedBy(`#at=${writtenInstant(us)}`).at).toBe(us);
    }),
  );
});
