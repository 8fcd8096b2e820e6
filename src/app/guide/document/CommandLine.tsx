import { useStore } from 'zustand';
import { store } from '../../state/index.ts';

/** The command behind what the user does, unless a notice shows it. It wraps between words, and not after `--`. */
export function CommandLine({ line }: { readonly line: string }) {
  const isNoticed = useStore(store().notices, ({ notices }) => notices.some(({ code }) => code === line));
  // A long patch would push the headline out of sight.
  const words = line.replace(/^(.{110}).+/su, '$1…').split(/(?<= )/);
  const spans = words.map((word, index) => <span key={index}>{word}</span>);
  return !isNoticed && <code className="guide__cause">{spans}</code>;
}
