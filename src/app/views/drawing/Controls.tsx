import { createContext, useContext, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useAppStore } from '../../state/index.ts';
import { Button, Select, type SelectOption } from '../../ui/index.ts';
import type { Room } from './model.ts';
import { useTexts } from '../../i18n/index.ts';
import { chooseNamespace } from '../../state/world/choose-namespace.ts';

export interface ViewProps {
  readonly room: Room;
}

/** The place for a view's controls, beside the tabs. Null on a stage that is only watched. */
export const ControlsContext = createContext<HTMLElement | null>(null);

/** Puts a view's controls beside the tabs. About 400 px fit there on a laptop, and more wrap to a row of their own. */
export function Controls({ children }: { readonly children: ReactNode }) {
  const place = useContext(ControlsContext);
  return place && createPortal(children, place);
}

interface SubjectSelectProps {
  readonly label: string;
  readonly value: string;
  /** The values are object keys. */
  readonly options: readonly SelectOption[];
}

/** Chooses what the view is about. */
export function SubjectSelect(props: SubjectSelectProps) {
  const { navigate } = useAppStore();
  return <Select {...props} className="view-bar__subject" onChange={(subject) => navigate({ subject })} />;
}

/** Replaces a picture that would be empty. Say what is missing, and offer the action that supplies it as `children`. */
export function EmptyView({ text, children }: { readonly text: string; readonly children?: ReactNode }) {
  return (
    <div className="empty-view">
      <p>{text}</p>
      {children}
    </div>
  );
}

/** An `EmptyView` of objects that are in namespaces. Its example would be created out of sight while the filter is on. */
export function EmptyNamespace(props: Parameters<typeof EmptyView>[0]) {
  const { t } = useTexts('status');
  const store = useAppStore();
  const { namespace, home } = store.world.filter;
  if (namespace === '' || namespace === home) return <EmptyView {...props} />;
  return (
    <EmptyView text={t('filter.nothing', { namespace })}>
      <Button onClick={() => chooseNamespace(store, '')}>{t('filter.showAll')}</Button>
    </EmptyView>
  );
}
