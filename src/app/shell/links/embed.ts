import type { Settings } from '../../state/index.ts';

/** The optional parts of an embedded page: the guide, the time controls, the timeline, and one panel by its ID. */
export interface Embed {
  readonly guide: boolean;
  readonly time: boolean;
  readonly timeline: boolean;
  readonly panel: string | undefined;
}

/**
 * Parses `?embed=1&show=time,terminal`. The stage is always shown, `guide=0` removes the guide, and `show` adds other
 * parts. Returns undefined if the page isn't embedded.
 */
export function embedIn(search: string): Embed | undefined {
  const wanted = new URLSearchParams(search);
  if (wanted.get('embed') !== '1') return undefined;
  const shows = (wanted.get('show') ?? '').split(',').filter(Boolean);
  return {
    guide: wanted.get('guide') !== '0',
    time: shows.includes('time'),
    timeline: shows.includes('timeline'),
    panel: shows.find((name) => name !== 'time' && name !== 'timeline'),
  };
}

/** The initial settings of an embedded page, which override the user's saved layout. */
export function embedSettings(embed: Embed | undefined): Partial<Settings> {
  if (!embed) return {};
  const { panel } = embed;
  return {
    inspectorOpen: false,
    instruments: false,
    railTab: '',
    columnWidth: 0,
    columnCollapsed: !embed.guide,
    drawerHeight: 0,
    drawerOpen: panel !== undefined,
    ...(panel === undefined ? {} : { drawerPanel: panel }),
  };
}

/** Returns the shell's CSS classes for the embed options. */
export const embedClass = (embed: Embed | undefined): string =>
  embed
    ? `shell--embed ${embed.guide ? '' : 'shell--without-guide'} ${embed.time ? 'shell--with-time' : ''} ${embed.timeline ? 'shell--with-timeline' : ''} ${embed.panel === undefined ? '' : 'shell--with-panel'}`
    : '';
