import { useId, useState } from 'react';
import { IMPORT_LIMITS } from '../logic/types.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { copyText, Icon, IconButton } from '../../../app/ui/index.ts';

export const HELM_COMMAND = 'helm template my-app ./chart > my-app.yaml';
export const DUMP_COMMAND = 'kubectl get all,nodes,pdb,pvc,pv,storageclass,priorityclass -A -o yaml > cluster.yaml';

/** The limits as the texts show them. */
export const LIMITS = {
  megabytes: IMPORT_LIMITS.characters / 1_000_000,
  nodes: IMPORT_LIMITS.nodes,
  pods: IMPORT_LIMITS.pods.toLocaleString('en-US'),
};

/** A command for the user's own terminal, with a button that copies it. */
export function Command({ label, line }: { readonly label: string; readonly line: string }) {
  const { t } = useTexts('importing');
  const [isCopied, setCopied] = useState(false);
  const id = useId();
  return (
    <div role="group" aria-labelledby={id}>
      <p id={id}>{label}</p>
      <div className="card--well import__command">
        <code>{line}</code>
        {isCopied && <span role="status">{t('copied')}</span>}
        <IconButton label={t('copy')} onClick={() => void copyText(line).then(setCopied)}>
          <Icon name="copy" />
        </IconButton>
      </div>
    </div>
  );
}
