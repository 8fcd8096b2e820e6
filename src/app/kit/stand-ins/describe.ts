import { translate, type Language } from '../../i18n/index.ts';

/** The sentence for the mark of a `stand-in` or `behavior` command. Undefined for any other mark. */
export function describeStandIn(method: string, about: string, language: Language): string | undefined {
  const [, type, seconds] = /^(stand-in|behavior) (?:off|set|(\d+)s)$/.exec(method) ?? [];
  if (!type) return undefined;
  const t = translate('status', language);
  const what =
    /^images\/(.*)/.exec(about)?.[1] ??
    t(type === 'behavior' ? 'standIn.behavior.many' : 'standIn.images', { number: parseInt(about, 10) });
  if (type === 'behavior') return t(`standIn.behavior.${method.endsWith('off') ? 'off' : 'set'}`, { what });
  return seconds === undefined ? t('standIn.off', { what }) : t('standIn.on', { what, seconds });
}
