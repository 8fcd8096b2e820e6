import { useState } from 'react';
import { commandsOf, diffOf, someOf, testedText } from '../logic/sentences.ts';
import type { Advice } from '../logic/types.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, copyText, Icon } from '../../../app/ui/index.ts';
import { say } from './labels.ts';
import { applyFix } from './page-drill.ts';

const MARKS = { '+': 'ins', '-': 'del', ' ': 'span' } as const;

interface AdviceCardProps {
  /** Changes of the same shape. The first one's patch stands for all. */
  readonly similar: readonly Advice[];
  /** The workloads that they help, unless the text around the card names them. */
  readonly names?: readonly string[];
  readonly canApply: boolean;
}

/** Changes that the drill has tried, with a patch and the commands that apply them. */
export function AdviceCard({ similar, names, canApply }: AdviceCardProps) {
  const { t } = useTexts('drill');
  const [isCopied, setCopied] = useState(false);
  const [{ fix }] = similar as [Advice];
  const command = commandsOf(similar);
  const commands = similar.flatMap((one) => one.fix.commands);
  return (
    <article className="card drill__advice">
      <h3 className="guide__heading">{say(`advice.${fix.kind}`)}</h3>
      {names && <b>{someOf(say, names)}</b>}
      <p>{testedText(say, similar)}</p>
      <details className="drill__details">
        <summary>{say('sections.change')}</summary>
        {names && similar.length > 1 && <p>{say('advice.example', { name: names[0]! })}</p>}
        <pre className="card--well drill__code drill__diff" tabIndex={0}>
          {diffOf(fix).map((line, index) => {
            const Line = MARKS[line[0] as keyof typeof MARKS];
            return <Line key={index}>{`${line}\n`}</Line>;
          })}
        </pre>
        {command && <pre className="card--well drill__code">{command}</pre>}
        <div className="guide__actions">
          {command && (
            <Button onClick={() => void copyText(command).then(setCopied)} onBlur={() => setCopied(false)}>
              <Icon name="copy" size={14} />
              {t(isCopied ? 'copied' : 'copy')}
            </Button>
          )}
          {canApply && <Button onClick={() => void applyFix(commands)}>{t('apply')}</Button>}
        </div>
      </details>
    </article>
  );
}
