import { translate, type Language } from '../../i18n/index.ts';

/** The sentence for the mark of a `stand-in` command. Undefined for any other mark. */
export function describeStandIn(method: string, about: string, language: Language): string | undefined {
  const [isStandIn, seconds] = /^stand-in (?:off|(\d+)s)$/.exec(method) ?? [];
  if (!isStandIn) return undefined;
  const t = translate('status', language);
  const what = /^images\/(.*)/.exec(about)?.[1] ?? t('standIn.images', { number: parseInt(about, 10) });
  return seconds === undefined ? t('standIn.off', { what }) : t('standIn.on', { what, seconds });
}
