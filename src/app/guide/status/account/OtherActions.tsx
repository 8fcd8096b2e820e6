import { useState } from 'react';
import { useTexts } from '../../../i18n/index.ts';
import { Button } from '../../../ui/index.ts';
import './account.css';

/** An action that isn't the one being shown. */
export interface OtherAction {
  readonly id: number;
  readonly name: string | undefined;
  /** Its result, or what it waits for. */
  readonly title: string;
}

interface OtherActionsProps {
  readonly label: string;
  readonly actions: readonly OtherAction[];
  readonly isOpen?: boolean;
  readonly onSelect: (id: number) => void;
}

const SHOWN = 3;

/** Buttons that show other actions' steps, the latest first. */
export function OtherActions({ label, actions, isOpen = false, onSelect }: OtherActionsProps) {
  const { t } = useTexts('account');
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? actions : actions.slice(0, SHOWN);
  return (
    <div className="account__others" role="group" aria-label={label} data-open={isOpen || undefined}>
      <p className="account__heading" aria-hidden="true">
        {label}
      </p>
      {shown.map(({ id, name, title }) => (
        <Button key={id} onClick={() => onSelect(id)}>
          {name && <b>{name}: </b>}
          {title.replaceAll('`', '')}
        </Button>
      ))}
      {shown.length < actions.length && (
        <Button look="quiet" onClick={() => setShowsAll(true)}>
          {t('showAll', { count: actions.length })}
        </Button>
      )}
    </div>
  );
}
