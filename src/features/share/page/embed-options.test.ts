import { expect, test } from 'vitest';
import { embedClass, embedIn, embedSettings } from '../../../app/shell/links/embed.ts';
import { embedSnippet } from './embed-snippet.ts';
import { linkOptionsIn } from '../../../app/shell/links/link-options.ts';

test('a page of its own has all that it has', () => {
  expect([embedIn('?lang=ko'), embedSettings(undefined), embedClass(undefined)]).toEqual([undefined, {}, '']);
});

test('within another page there is what its author asks for', () => {
  const embed = embedIn('?embed=1&show=time,terminal');
  expect(embed).toEqual({ guide: true, time: true, timeline: false, panel: 'terminal' });
  expect(embedSettings(embed)).toMatchObject({ drawerOpen: true, drawerPanel: 'terminal', railTab: '' });
});

test('guide=0 leaves only the stage', () => {
  expect(embedSettings(embedIn('?embed=1&guide=0'))).toMatchObject({ columnCollapsed: true });
  expect(embedSettings(embedIn('?embed=1'))).toMatchObject({ columnCollapsed: false });
});

test('a page in a frame understands all that was picked for its HTML', () => {
  const snippet = embedSnippet('https://a.example/', { link: 'at=1:20&z=abc' }, 'x', {
    form: 'iframe',
    size: 'full',
    language: 'ko',
    theme: 'dark',
    parts: ['time', 'terminal'],
  });
  const { search, hash } = new URL(/src="([^"]*)"/.exec(snippet)![1]!.replaceAll('&amp;', '&'));
  expect(embedIn(search)).toEqual({ guide: true, time: true, timeline: false, panel: 'terminal' });
  expect(linkOptionsIn(search)).toEqual({ language: 'ko', theme: 'dark' });
  expect(hash).toBe('#at=1:20&z=abc');
  expect(snippet).toContain('width="100%"');
});
