// The code for popups is large, so it loads when the user first points at one or focuses it. A plain button stands in
// until it's pressed, because replacing it any earlier could lose a click or the focus.
import { Slot } from 'radix-ui';
import { useEffect, useRef, useState, type ComponentType, type KeyboardEvent, type ReactNode } from 'react';
import { Icon } from './Icon.tsx';
import { lazy, lazyModule, reportFailure } from './lazy.tsx';
import type { MenuProps } from './Menu.tsx';
import type { Handover } from './overlays.ts';
import type { SelectProps } from './Select.tsx';

/** `keys` matches the keys that the popup's trigger handles. */
function lazyPopup<P extends object>(
  download: () => Promise<ComponentType<P & Handover>>,
  keys: RegExp,
  standIn: (props: P) => ReactNode,
) {
  const code = lazyModule(download, { skipsText: true });
  function Popup(props: P) {
    const trigger = useRef<HTMLButtonElement>(null);
    const [{ Loaded, key, isClicked }, setState] = useState({ Loaded: code.current(), key: '', isClicked: false });
    useEffect(() => {
      if (!key) return;
      trigger.current?.focus();
      const event = new window.KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
      // A select renders its options once it has the focus, and typeahead needs them.
      setTimeout(() => trigger.current?.dispatchEvent(event));
    }, [key]);
    if (Loaded) return <Loaded {...props} ref={trigger} defaultOpen={isClicked} />;
    const press = (key = ''): void =>
      void code.load().then((Loaded) => setState({ Loaded, key, isClicked: !key }), reportFailure);
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!keys.test(event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      event.stopPropagation();
      press(event.key);
    };
    const handlers = { onPointerEnter: code.prefetch, onFocus: code.prefetch, onClick: () => press(), onKeyDown };
    return (
      <Slot.Root {...handlers} aria-expanded={false}>
        {standIn(props)}
      </Slot.Root>
    );
  }
  return Object.assign(Popup, code);
}

export const Menu = lazyPopup<MenuProps>(
  async () => (await import('./Menu.tsx')).Menu,
  /^(Enter| |ArrowDown)$/,
  ({ children }) => <Slot.Root aria-haspopup="menu">{children}</Slot.Root>,
);

export const Select = lazyPopup<SelectProps>(
  async () => (await import('./Select.tsx')).Select,
  /^(Enter|.|ArrowUp|ArrowDown)$/,
  ({ label, value, options, placeholder, className = '' }) => (
    <button type="button" role="combobox" className={`button select ${className}`} aria-label={label}>
      <span>{options.find((option) => option.value === value)?.label ?? placeholder}</span>
      <Icon name="chevronDown" size={12} />
    </button>
  ),
);

export const MenuAt = lazy(() => import('./Menu.tsx').then((module) => module.MenuAt));
