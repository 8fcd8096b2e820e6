import i18next from 'i18next';
import { MINUTE_US, SECOND_US } from '../../protocol/time.ts';

const two = (value: number): string => String(value).padStart(2, '0');

/** Formats virtual time as hh:mm:ss.mmm. Hours can have more than two digits. */
export function formatVirtual(us: number): string {
  const ms = Math.floor(Math.max(0, us) / 1_000);
  const seconds = Math.floor(ms / 1_000);
  return `${two(Math.floor(seconds / 3_600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}.${String(ms % 1_000).padStart(3, '0')}`;
}

/**
 * Adds thousands separators and rounds to three decimals. Avoids `Intl`, whose startup would delay the first render.
 */
export function formatNumber(value: number): string {
  const [whole = '', ...decimals] = String(Math.round(value * 1_000) / 1_000).split('.');
  return [whole.replace(/\B(?=(\d{3})+$)/g, ','), ...decimals].join('.');
}

const units = { en: { h: ' h', min: ' min', s: ' s' }, ko: { h: '시간', min: '분', s: '초' } };

/** Formats a span of virtual time in the page's language: `0 s`, `350 µs`, `1.2 ms`, `42 s`, `4 min 38 s`. */
export function formatSpan(us: number): string {
  if (us > 0 && us < 1_000) return `${Math.round(us)} µs`;
  if (us > 0 && us < 1_000_000) return `${trim(us / 1_000)} ms`;
  const { h, min, s } = units[i18next.language === 'ko' ? 'ko' : 'en'];
  if (us < MINUTE_US) return `${trim(us / SECOND_US)}${s}`;
  const seconds = Math.round(us / SECOND_US);
  const [minutes, rest] = [Math.floor(seconds / 60), seconds % 60];
  if (minutes < 60) return rest === 0 ? `${minutes}${min}` : `${minutes}${min} ${rest}${s}`;
  return `${Math.floor(minutes / 60)}${h} ${minutes % 60}${min}`;
}

const trim = (value: number): string => (value < 10 ? value.toFixed(1).replace(/\.0$/, '') : String(Math.round(value)));

const UNIT_SECONDS = { hour: 3_600, minute: 60, second: 1 };

/** A duration for use in a sentence, in its two largest units: `50 seconds`, `5 minutes 50 seconds`, `5분 50초`. */
export function formatDuration(us: number, language: string): string {
  let rest = Math.max(0, Math.round(us / SECOND_US));
  const parts = Object.entries(UNIT_SECONDS).flatMap(([unit, seconds]) => {
    const value = Math.floor(rest / seconds);
    rest -= value * seconds;
    return value > 0 ? [{ unit, value }] : [];
  });
  return (parts.length > 0 ? parts.slice(0, 2) : [{ unit: 'second', value: 0 }])
    .map(({ unit, value }) => value.toLocaleString(language, { style: 'unit', unit, unitDisplay: 'long' }))
    .join(' ');
}

/** The clock's time as m:ss, with hours if there are any. */
export const clockText = (us: number): string =>
  formatVirtual(us)
    .slice(0, -4)
    .replace(/^(00:)?0?/, '');
