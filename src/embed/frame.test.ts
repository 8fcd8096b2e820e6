import { expect, test } from 'vitest';
import { frameAddress } from './frame.ts';

const page = 'https://a.example/k/?token=secret#at=3';
const hashOf = (asks: Parameters<typeof frameAddress>[1]): string => frameAddress(page, asks).replace(/^[^#]*/, '');

test('an address asks for what the attributes say, and keeps nothing of where it came from', () => {
  expect(frameAddress(page, { lesson: 'pod-dies', show: ' time, terminal', lang: 'ko', theme: 'dark' })).toBe(
    'https://a.example/k/?embed=1&show=time,terminal&lang=ko&theme=dark#lesson=pod-dies',
  );
});

test.each([
  [{}, '#start=shop'],
  [{ at: '1:20', start: 'ha' }, '#at=1:20&start=ha'],
  [{ scenario: 'week 1/monday.yaml' }, '#open=week%201%2Fmonday.yaml'],
  [{ link: 'https://a.example/#slide=2&z=abc' }, '#slide=2&z=abc'],
  [{ link: 'z=abc', slide: '3' }, '#slide=3&z=abc'],
  [{ lesson: 'pod-dies', step: '3' }, '#step=3&lesson=pod-dies'],
  [{ story: 'a&b=c', lesson: '' }, '#story=a%26b%3Dc'],
])('%j opens %s', (asks, hash) => {
  expect(hashOf(asks)).toBe(hash);
});

test.each([
  [{ view: 'history', subject: 'deployment/shop' }, '&view=history&subject=deployment%2Fshop'],
  [{ link: 'https://a.example/?lang=ko&view=pod&subject=web#z=abc' }, '&view=pod&subject=web'],
  [{ link: 'https://a.example/?view=pod&subject=web#z=abc', view: 'app' }, '&view=app'],
  [{ view: '', subject: '', link: '' }, ''],
])('%j asks for the view %s', (asks, query) => {
  expect(new URL(frameAddress(page, asks)).search).toBe(`?embed=1${query}`);
});
