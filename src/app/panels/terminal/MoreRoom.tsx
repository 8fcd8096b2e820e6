import { useStore } from 'zustand';
import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { pageState, setPage } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import type { Emulator } from './emulator.ts';
import { outputFits, type ScreenSize } from './output-fits.ts';

interface MoreRoomProps {
  readonly records: readonly OutputRecord[];
  readonly size: ScreenSize;
  readonly emulator: { readonly current: Emulator | null };
}

/** Offers the full height when the latest output doesn't fit, and then the way back. */
export function MoreRoom({ records, size, emulator }: MoreRoomProps) {
  const { t } = useTexts('terminal');
  const isMaximized = useStore(pageState, ({ maximized }) => maximized === 'drawer');
  if (!isMaximized && outputFits(records, size)) return null;
  const toggle = (): void => {
    setPage({ maximized: isMaximized ? null : 'drawer' });
    // An on-screen keyboard would take the room again.
    if (matchMedia('(pointer: coarse)').matches) emulator.current?.terminal.blur();
    else emulator.current?.focus();
  };
  return (
    // On a phone, the panel moves when it loses the focus, and the tap would miss.
    <Button onPointerDown={(event) => event.preventDefault()} onClick={toggle}>
      <Icon name={isMaximized ? 'chevronDown' : 'chevronUp'} />
      {t(isMaximized ? 'lessRoom' : 'moreRoom')}
    </Button>
  );
}
