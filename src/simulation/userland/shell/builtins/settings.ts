import { refuses } from '../../../contracts/leniency.ts';
import type { BuiltinCall } from './registry.ts';

export function unsupported({ words, streams, shell }: BuiltinCall, feature: string): number {
  if (!refuses(shell.world.leniency, 3)) return 0;
  streams.err(`${shell.prefix(words[0])}Kubeglass does not support ${feature}\n`);
  return 1;
}

/** Options that only affect an interactive shell. They're accepted and have no effect. */
const interactiveOptions =
  /^(autocd|cdspell|check(hash|jobs|winsize)|cmdhist|dir(expand|spell)|hist(append|reedit|verify)|lithist|progcomp)$/;
/** Options that are always off. */
const disabledOptions = /^(dotglob|extglob|failglob|globstar|lastpipe|nocaseglob|nocasematch|nullglob)$/;

export function shopt(call: BuiltinCall): number {
  const [, flag, ...names] = call.words;
  if ((flag !== '-s' && flag !== '-u') || names.length === 0)
    return unsupported(call, 'anything but shopt -s NAME and shopt -u NAME');
  const isAccepted = (name: string): boolean =>
    interactiveOptions.test(name) || (flag === '-u' ? disabledOptions.test(name) : name === 'expand_aliases');
  const option = names.find((name) => !isAccepted(name));
  return option === undefined ? 0 : unsupported(call, `the option ${option}`);
}

/** The limit on open files that containers usually get. */
const MAX_OPEN_FILES = 1_048_576;

export function ulimit(call: BuiltinCall): number {
  const query = call.words.slice(1).join(' ');
  if (!/^(-[HS]?[fn])?$/.test(query)) return unsupported(call, `ulimit ${query}`);
  call.streams.out(`${query.endsWith('n') ? MAX_OPEN_FILES : 'unlimited'}\n`);
  return 0;
}

export function umask(call: BuiltinCall): number {
  const mask = call.words.slice(1).join(' ');
  if (mask === '') call.streams.out('0022\n');
  return /^(0*22)?$/.test(mask) ? 0 : unsupported(call, `umask ${mask}`);
}
