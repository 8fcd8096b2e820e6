import { useState } from 'react';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { openPanel } from '../../../../../app/shell/column/panes.ts';
import { store } from '../../../../../app/state/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { Confirmation } from '../Confirmation.tsx';
import { showShops } from '../show.ts';
import type { Changes } from './useChanges.ts';

function openTerminal(): void {
  showShops(false);
  openPanel('terminal');
  store().offerLine();
}

/** The lines of `yaml`, with those marked that are between the first and the last difference from `before`. */
function markedLines(yaml: string, before: string) {
  const [lines, old] = [yaml.trimEnd().split('\n'), before.trimEnd().split('\n')];
  const first = lines.findIndex((line, index) => line !== old[index]);
  const last = lines.findLastIndex((line, index) => line !== old[index - lines.length + old.length]);
  const end = Math.max(last, first + lines.length - old.length - 1);
  return lines.map((text, index) => ({ text, isNew: before !== '' && first >= 0 && index >= first && index <= end }));
}

/** What the controls edit, and the command that the last tap ran. */
export function ShopYaml({
  yaml,
  changes: { line, isLocked, startOver },
}: {
  readonly yaml: string;
  readonly changes: Changes;
}) {
  const { t } = useTexts('shops');
  const [[shown, before], setVersions] = useState([yaml, yaml] as [string, string]);
  const [isAsking, setAsking] = useState(false);
  if (yaml !== shown) setVersions([yaml, shown]);
  return (
    <section className="shop-yaml" aria-label={t('yaml.title')}>
      <h2>{t('yaml.title')}</h2>
      {line && (
        <p>
          {t('yaml.ran')} <code>{line}</code>
        </p>
      )}
      <pre className="card" tabIndex={0}>
        {markedLines(yaml, before).map(({ text, isNew }, index) =>
          isNew ? <mark key={index}>{`${text}\n`}</mark> : `${text}\n`,
        )}
      </pre>
      <div className="shops-student__line">
        <Button onClick={openTerminal}>{t('yaml.terminal')}</Button>
        {!isLocked && <Button onClick={() => setAsking(true)}>{t('yaml.startOver')}</Button>}
      </div>
      {isAsking && (
        <Confirmation
          title={t('yaml.startOver')}
          text={t('yaml.startOverText')}
          action={t('yaml.startOver')}
          onConfirm={startOver}
          onClose={() => setAsking(false)}
        />
      )}
    </section>
  );
}
