import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { describeEdits } from '../../panels/terminal/unsaved-edits.ts';
import type { WorkDescription } from '../../feature-api/feature.ts';
import { contributions } from '../../feature-api/index.ts';
import type { Language } from '../../state/index.ts';
import { unsavedWork, workText } from '../../state/storage/stored-work.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { Icon } from '../../ui/Icon.tsx';
import { saveAndReload } from './backup-actions.ts';
import { loadMerge } from './backup-file.ts';
import { ConfirmDelete } from './ConfirmDelete.tsx';
import { deleteVersion, otherVersions, switchTo, type OtherVersion } from '../../state/storage/other-versions.ts';

interface Listed extends OtherVersion, WorkDescription {
  /** The details of the version that is in use. */
  readonly inUse: string | undefined;
}

/** Leaves out versions that add nothing to the one in use. Rejects if a download fails. */
async function listVersions(language: Language): Promise<Listed[]> {
  if (otherVersions().length === 0) return [];
  const merge = await loadMerge();
  const describers = await Promise.all(contributions('describeWork').map((module) => module.load()));
  describers.push(describeEdits);
  return otherVersions().flatMap((version) => {
    const { key, text } = version;
    const describe = (one: string) => describers.map((describer) => describer(key, one, language)).find(Boolean);
    const current = workText(key) ?? '';
    if (merge(key, current, text) === current) return [];
    return { ...version, ...(describe(text) ?? { title: key, details: '' }), inUse: describe(current)?.details };
  });
}

/** Lists the work that a restore couldn't combine with this browser's, and lets the user switch to it. */
export function OtherVersions() {
  const { t } = useTexts('backup');
  const language = useLanguage();
  // This changes with every write.
  const writes = useStore(unsavedWork);
  const [versions, setVersions] = useState<readonly Listed[]>([]);
  const [problem, setProblem] = useState<string>();
  useEffect(() => {
    listVersions(language).then(setVersions, (error: unknown) => setProblem(String(error)));
  }, [language, writes]);
  if (problem !== undefined) return <VersionProblem text={t('error', { message: problem })} />;
  if (versions.length === 0) return null;
  return (
    <section className="sessions__backup" aria-label={t('versions.title')}>
      <h3>{t('versions.title')}</h3>
      <p>{t('versions.text')}</p>
      <ul className="sessions__list">
        {versions.map((version) => (
          <Row key={version.id} version={version} />
        ))}
      </ul>
    </section>
  );
}

const VersionProblem = ({ text }: { readonly text: string }) => (
  <p className="sessions__problem" role="alert">
    {text}
  </p>
);

function Row({ version }: { readonly version: Listed }) {
  const { t } = useTexts('backup');
  const { t: tSessions } = useTexts('sessions');
  const [state, setState] = useState<'idle' | 'deleting' | 'failed'>('idle');
  const { title, details, inUse } = version;
  const choose = (): void => {
    version.beforeSwitch?.();
    if (switchTo(version)) saveAndReload();
    else setState('failed');
  };
  return (
    <li className="sessions__row">
      <div className="sessions__facts">
        <strong>{title}</strong>
        <span>{details}</span>
        {inUse !== undefined && <span>{t('versions.inUse', { details: inUse })}</span>}
      </div>
      {state === 'deleting' ? (
        <ConfirmDelete name={title} onDelete={() => deleteVersion(version)} onKeep={() => setState('idle')} />
      ) : (
        <div className="sessions__hands">
          <Button aria-label={`${t('versions.use')}: ${title}`} onClick={choose}>
            {t('versions.use')}
          </Button>
          <IconButton label={`${tSessions('remove')}: ${title}`} onClick={() => setState('deleting')}>
            <Icon name="trash" />
          </IconButton>
        </div>
      )}
      {state === 'failed' && <VersionProblem text={t('versions.failed')} />}
    </li>
  );
}
