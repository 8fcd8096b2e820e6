import { cloneElement, useState, type ReactElement } from 'react';
import { afterFirstPicture } from './first-picture.ts';
import { Icon } from './Icon.tsx';
import { lazy } from './lazy.tsx';
import type { MenuProps } from './Menu.tsx';
import type { SelectProps } from './Select.tsx';

// The code for popups is large, so it loads after the first frame. Until then a placeholder button stands in, and a
// press on it opens the popup as soon as the code arrives.

interface Pending {
  readonly defaultOpen: boolean;
  readonly onEarlyPress: () => void;
}

function usePending(): Pending {
  const [defaultOpen, setDefaultOpen] = useState(false);
  return { defaultOpen, onEarlyPress: () => setDefaultOpen(true) };
}

const placeholderProps = (onPointerDown: () => void) => ({ 'aria-hidden': true, tabIndex: -1, onPointerDown });

const LazyMenu = lazy<MenuProps & Pending>(
  () => afterFirstPicture().then(async () => (await import('./Menu.tsx')).Menu),
  {
    skipsText: true,
    Fallback: ({ children, onEarlyPress }) => cloneElement(children as ReactElement, placeholderProps(onEarlyPress)),
  },
);

const LazySelect = lazy<SelectProps & Pending>(
  () => afterFirstPicture().then(async () => (await import('./Select.tsx')).Select),
  {
    skipsText: true,
    Fallback: ({ value, options, placeholder, className = '', onEarlyPress }) => (
      <button type="button" className={`button select ${className}`} {...placeholderProps(onEarlyPress)}>
        <span>{options.find((option) => option.value === value)?.label ?? placeholder}</span>
        <span>
          <Icon name="chevronDown" size={12} />
        </span>
      </button>
    ),
  },
);

export const Menu = (props: MenuProps) => <LazyMenu {...props} {...usePending()} />;
export const Select = (props: SelectProps) => <LazySelect {...props} {...usePending()} />;
export const MenuAt = lazy(() => import('./Menu.tsx').then((module) => module.MenuAt));
