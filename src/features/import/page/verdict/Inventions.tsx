import { Text } from '../../../../app/guide/document/Text.tsx';
import { type Translate, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { shortLabel } from '../../../../diagnosis/words.ts';
import type { ObjectName } from '../../logic/types.ts';
import { isSameObject } from '../../logic/user-files/outline.ts';
import type { Run } from '../editor/last-run.ts';
import { runFiles } from '../editor/run.ts';

const OWN_WORDS = {
  Image: 'image',
  'Image tag': 'tag',
  'Node label': 'label',
  'Node resource': 'resource',
  'Shared storage': 'shared',
} as const;

function describe(one: ObjectName, t: Translate<'ownYaml'>): string {
  const key = OWN_WORDS[one.kind as keyof typeof OWN_WORDS];
  return key ? t(`added.${key}`, { name: one.name }) : shortLabel(one).replace(/ (.*)/, ' `$1`');
}

/** What Kubeglass made up so that the files could run, and what the user has chosen to run without. */
export function Inventions({ run: { summary } }: { readonly run: Run }) {
  const { t } = useTexts('ownYaml');
  const { added, written } = summary;
  const { omitted = [] } = written ?? {};
  const row = (one: ObjectName, label: string, without: readonly ObjectName[]) => (
    <li key={shortLabel(one)}>
      <span>
        <Text text={describe(one, t)} />
      </span>
      {/* A node is added only for its labels. */}
      {written && one.kind !== 'Node' && (
        <Button aria-description={shortLabel(one)} onClick={() => runFiles({ without })}>
          {label}
        </Button>
      )}
    </li>
  );
  return (
    <>
      {added.length > 0 && (
        <div className="yaml-verdict__added">
          <h3>{t('added.title')}</h3>
          <p>{t('added.text')}</p>
          <ul>{added.map((one) => row(one, t('added.without'), [...omitted, one]))}</ul>
          {written && added.length > 1 && (
            <Button onClick={() => runFiles({ without: [...omitted, ...added] })}>{t('added.withoutAll')}</Button>
          )}
        </div>
      )}
      {omitted.length > 0 && (
        <div className="yaml-verdict__added">
          <h3>{t('added.omitted')}</h3>
          <ul>
            {omitted.map((one) =>
              row(
                one,
                t('added.with'),
                omitted.filter((other) => !isSameObject(one, other)),
              ),
            )}
          </ul>
        </div>
      )}
    </>
  );
}
