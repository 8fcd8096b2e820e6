import { withParticles } from '../../protocol/korean/particles.ts';
import { messagesOf, type Language } from './texts.ts';

export type WhyParams = Readonly<Record<string, string | number | boolean>>;

/** What a reason is about (an object key) and who gave it (an actor id). */
export interface WhyContext {
  readonly about: string;
  readonly actor: string;
}

const sentenceOf = (language: Language, key: string): string | undefined =>
  messagesOf('why', language)?.[key] ?? messagesOf('why', language)?.[key.replace(/^[^.]+/, '*')];

/** An HPA's reason is its event's English text, which doesn't mention following an earlier recommendation. */
const rescaleCause = ({ reason, from, to }: WhyParams): string =>
  /^(cpu|memory)|Spec/.exec(String(reason))?.[0] ?? (Number(to) > Number(from) ? 'earlier' : 'below');

/** A component's reason as a sentence, or its key and values if it has no sentence. Empty until the text has loaded. */
export function whyText(language: Language, key: string, params: WhyParams, context?: WhyContext): string {
  if (!messagesOf('why', language)) return '';
  const sentence = sentenceOf(language, key);
  if (sentence === undefined) return whyExactly(key, params);
  const values = key === 'horizontalpodautoscaler.rescaled' ? { ...params, reason: rescaleCause(params) } : params;
  return fillIn(language, sentence, { ...placesOf(key, context), ...inWords(language, key, values) });
}

/** Translates raw values such as `NewReplicaSetAvailable` using the text at `key/value`. Formats `bytes` as `size`. */
function inWords(language: Language, key: string, params: WhyParams): WhyParams {
  const wordsFor = (value: WhyParams[string]): WhyParams[string] => {
    const words = sentenceOf(language, `${key}/${value}`);
    return words === undefined ? value : fillIn(language, words, params);
  };
  const said = Object.entries(params).map(([name, value]) => [name, wordsFor(value)]);
  const { bytes } = params;
  return {
    ...(Object.fromEntries(said) as WhyParams),
    ...(typeof bytes === 'number' ? { size: `${Math.max(1, Math.round(bytes / 1_000_000))} MB` } : {}),
  };
}

/** Fills in a sentence's `{{placeholders}}`. */
export function fillIn(language: Language, sentence: string, values: WhyParams): string {
  const text = sentence.replace(/\{\{(\w+)\}\}/g, (blank, name: string) => String(values[name] ?? blank));
  return language === 'ko' ? withParticles(text) : text;
}

const placesOf = (key: string, context: WhyContext | undefined): WhyParams => ({
  component: key.split('.')[0]!,
  ...(context && { name: context.about.split('/').at(-1)!, machine: context.actor.split('/')[0]! }),
});

/** The untranslated reason: its key and all its values. */
export function whyExactly(key: string, params: WhyParams): string {
  const values = Object.entries(params).map(([name, value]) => `${name}: ${value}`);
  const words = key.replaceAll('.', ': ').replaceAll('-', ' ');
  return values.length === 0 ? words : `${words} (${values.join(', ')})`;
}
