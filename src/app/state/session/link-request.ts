import { SECOND_US } from '../../../protocol/time.ts';

/** The parsed URL fragment. */
export interface Asked {
  /**
   * The part that contains or names a session, including its `#`, or '' if there is none: `#z=…`, `#s=…`, `#start=ha`,
   * `#lesson=pod-dies`, `#story=birth`, `#storm=2026-12-22`, `#open=monday.json`, `#md=…`. For one step of a
   * lesson, it starts with that step: `#step=3&lesson=pod-dies`.
   */
  readonly opens: string;
  /** Whether to offer to play the session from its first action. */
  readonly offersReplay?: true;
  /** The name of the challenge to start, and the number of failed requests to beat. */
  readonly challenge?: { readonly name: string; readonly beat?: number };
  /** The slide to show, counted from 1. */
  readonly slide?: number;
  /** The time to show, in virtual µs, or the original text if it isn't a valid time. */
  readonly at?: number | { readonly unreadable: string };
}

const OPENS = /^(s|z|start|lesson|course|slides|story|recall|storm|open|md|exam|curriculum|homework|handin)=/;
/** Matches a link that contains a lesson or names a lesson file. */
export const OWN_LESSON = /^#(md=|open=.*\.md($|\?|%3F))/i;
/** `80`, `1:20`, `0:01:20.35`: hours and minutes may be left out. */
const INSTANT = /^(?:(?:(\d{1,4}):)?(\d{1,4}):)?(\d{1,7})(?:\.(\d{1,6})\d*)?$/;

/** Parses a fragment such as `#at=1:20&lesson=pod-dies`. Ignores unknown parts, such as `#terminal`. */
export function askedBy(hash: string): Asked {
  const parts = hash.slice(1).split('&');
  const opens = parts.find((part) => OPENS.test(part));
  const at = parts.find((part) => part.startsWith('at='))?.slice('at='.length);
  const slide = parts.map((part) => /^slide=([1-9]\d{0,2})$/.exec(part)?.[1]).find(Boolean);
  const name = parts.find((part) => part.startsWith('challenge='))?.slice('challenge='.length);
  const beat = parts.map((part) => /^beat=([1-9]\d{0,8})$/.exec(part)?.[1]).find(Boolean);
  const step = parts.find((part) => part.startsWith('step='));
  return {
    opens: opens === undefined ? '' : step === undefined ? `#${opens}` : `#${step}&${opens}`,
    ...(opens !== undefined && parts.includes('replay') ? { offersReplay: true } : {}),
    ...(opens !== undefined && name !== undefined
      ? { challenge: { name: decoded(name), ...(beat && { beat: Number(beat) }) } }
      : {}),
    ...(slide === undefined ? {} : { slide: Number(slide) }),
    ...(at === undefined ? {} : { at: instantIn(at) }),
  };
}

function instantIn(written: string): NonNullable<Asked['at']> {
  const found = INSTANT.exec(decoded(written));
  if (!found) return { unreadable: decoded(written) };
  const [, hours = '0', minutes = '0', seconds, rest = ''] = found;
  return (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * SECOND_US + Number(rest.padEnd(6, '0'));
}

/** Formats a time for a link, with µs precision: `1:20.35`. */
export function writtenInstant(us: number): string {
  const [seconds, rest] = [
    Math.floor(us / SECOND_US),
    String(us % 1_000_000)
      .padStart(6, '0')
      .replace(/0+$/, ''),
  ];
  const two = String(seconds % 60).padStart(2, '0');
  return `${Math.floor(seconds / 60)}:${two}${rest && `.${rest}`}`;
}

/** Decodes a URL component. Returns it unchanged if it is malformed, for example cut off within a character. */
export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
