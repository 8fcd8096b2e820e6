import { render, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '../../../../tests/harness/component.ts';
import { EmbedFields } from '../page/EmbedFields.tsx';
import { askHost } from '../page/host.ts';
import { stubHost } from './stub-host.ts';

const POLICY = 'content-security-policy';
const page = { 'content-type': 'text/html' };
const script = { 'content-type': 'application/javascript' };

test.each<[Record<string, string>, string[] | undefined]>([
  [{}, undefined],
  [{ [POLICY]: 'frame-ancestors *' }, undefined],
  [{ [POLICY]: "frame-ancestors 'none'" }, []],
  [{ 'x-frame-options': 'DENY' }, []],
  [{ 'x-frame-options': 'SAMEORIGIN' }, [location.origin]],
  [{ [POLICY]: "frame-ancestors https://a.example; img-src 'self'", 'x-frame-options': 'DENY' }, ['https://a.example']],
])('a host that sends %j can be framed by %j', async (headers, sites) => {
  stubHost({ '/': headers });
  expect((await askHost()).sites).toEqual(sites);
});

test.each<[string, Record<string, Record<string, string>>, boolean]>([
  ['only the one file', {}, false],
  ['a page at every path', { 'notes.html': page, 'stage.js': page }, false],
  ["a course's own notes", { 'notes.html': page }, false],
  ['the whole build', { 'notes.html': page, 'stage.js': script }, true],
])('a host with %s', async (_name, files, hasWholeSite) => {
  vi.stubEnv('MODE', 'single-file');
  onTestFinished(() => void vi.unstubAllEnvs());
  stubHost(files);
  expect(await askHost()).toMatchObject({ hasWholeSite });
});

test.each([
  ['npm start', "'self'", /works only on this computer.*Download Kubeglass as one file/],
  ['kubeglass', "'none'", /--framed-by.*--host 0\.0\.0\.0/],
])('under %s, Share gives steps instead of HTML', async (command, ancestors, steps) => {
  await openStore();
  const tag = Object.assign(document.createElement('meta'), { name: 'kubeglass-served', content: 'viewer' });
  if (command === 'kubeglass') document.head.append(tag);
  onTestFinished(() => tag.remove());
  stubHost({ '/': { [POLICY]: `frame-ancestors ${ancestors}` } });
  render(<EmbedFields seenUs={null} included={{}} />);
  await screen.findByText(steps);
  expect(screen.queryByRole('textbox')).toBeNull();
});
