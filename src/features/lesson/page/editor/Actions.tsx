import { useState } from 'react';
import { exportFile, exportLink } from '../../../../app/export/exports.ts';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { EarlierDrafts } from '../../../../app/panels/editor/EarlierDrafts.tsx';
import { store } from '../../../../app/state/index.ts';
import { Interrupted } from '../../../../app/state/session/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import { ManualLink } from '../../../../app/ui/ManualLink.tsx';
import { pageAddress } from '../../../../app/ui/page-address.ts';
import { AddImage } from './AddImage.tsx';
import { currentCluster, withCluster } from './current-cluster.ts';
import { draftFiles, drafts, replaceDrafts, type FileName } from './drafts.ts';
import { lessonLink, linkedText } from './link.ts';
import { pickLesson } from './pick.ts';
import { jumpTo } from './Source.tsx';
import { templateOf } from './template.ts';

/** The buttons that put something else in the editor. `onMessage` reports the result. */
export function StartActions({
  file,
  onMessage,
}: {
  readonly file: FileName;
  readonly onMessage: (text: string) => void;
}) {
  const { t } = useTexts('lessonEditor');
  const language = useLanguage();
  const startNew = (): void => {
    replaceDrafts({ source: templateOf(t, language), translation: '' }, 'example');
    jumpTo('source', 1);
  };
  const takeCluster = async (): Promise<void> => {
    try {
      const { yaml, content } = await currentCluster(store());
      const text = withCluster(drafts.source.text, yaml) ?? withCluster(templateOf(t, language), yaml)!;
      drafts.source.replace(text, 'file');
      jumpTo('source', 1);
      onMessage(t(`cluster.${content}`));
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error;
      onMessage(t('cluster.interrupted'));
    }
  };
  return (
    <div className="lesson-editor__start">
      <Button onClick={startNew}>{t('new')}</Button>
      <Button onClick={() => pickLesson()}>{t('open')}</Button>
      <Button onClick={() => void takeCluster()}>{t('cluster.label')}</Button>
      <AddImage onMessage={onMessage} />
      <EarlierDrafts draft={drafts[file]} />
      <ManualLink place="lesson-format">{t('format')}</ManualLink>
    </div>
  );
}

/** Downloads the file that is shown. It is named after the lesson's ID, which is also found in an invalid lesson. */
export function Download({ file }: { readonly file: FileName }) {
  const { t } = useTexts('lessonEditor');
  const download = (): void => {
    const id = /^id: *['"]?([a-z0-9-]+)/m.exec(drafts.source.text)?.[1] ?? 'lesson';
    void exportFile(file === 'source' ? `${id}.md` : `${id}.ko.md`, draftFiles()[file]);
  };
  return <Button onClick={download}>{t('download')}</Button>;
}

/** Many mail and chat programs cut off a link with more characters. */
const LONG_LINK = 30_000;

interface CopyLinkProps {
  readonly version: object;
  readonly disabled: boolean;
  readonly onMessage: (text: string) => void;
}

/** Says that it has copied the link until `version` changes. */
export function CopyLink({ version, disabled, onMessage }: CopyLinkProps) {
  const { t } = useTexts('lessonEditor');
  const [copied, setCopied] = useState<object>();
  const copy = async (): Promise<void> => {
    const files = draftFiles();
    const link = pageAddress() + lessonLink(files);
    if (!(await exportLink(link, [linkedText(files)]))) return;
    setCopied(version);
    if (link.length > LONG_LINK) onMessage(t('longLink', { size: Math.ceil(link.length / 1_024) }));
  };
  return (
    <Button disabled={disabled} onClick={() => void copy()}>
      {t(copied === version ? 'copied' : 'copyLink')}
    </Button>
  );
}
