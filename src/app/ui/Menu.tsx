import { DropdownMenu as Radix } from 'radix-ui';
import type { ReactNode } from 'react';
import { MenuScroll } from './MenuScroll.tsx';
import { openMenus, useMenuState, useOverlay, type Handover } from './overlays.ts';
import { portalHost } from './portal-host.ts';

/** A menu entry. `shortcut` is shown on the right, such as `Del`. */
export type MenuItem =
  | {
      readonly kind?: 'item';
      readonly id: string;
      readonly label: string;
      /** A second line that says what it does, or why it's disabled. */
      readonly description?: string;
      /** A few words on the right, in place of a description. */
      readonly hint?: string;
      readonly shortcut?: string;
      readonly danger?: boolean;
      readonly disabled?: boolean;
      /** Makes it a checkbox, which keeps the menu open. */
      readonly checked?: boolean;
      readonly onSelect: () => void;
    }
  | { readonly kind: 'menu'; readonly id: string; readonly label: string; readonly items: readonly MenuItem[] }
  | { readonly kind: 'label'; readonly id: string; readonly label: string }
  | { readonly kind: 'separator'; readonly id: string };

export interface MenuProps {
  readonly items: readonly MenuItem[];
  /** The button that opens it. */
  readonly children: ReactNode;
  readonly align?: 'start' | 'end';
}

export function Menu({ items, children, align = 'start', defaultOpen, ref }: MenuProps & Handover) {
  return (
    <Radix.Root modal={false} {...useMenuState(defaultOpen)}>
      <Radix.Trigger asChild ref={ref}>
        {children}
      </Radix.Trigger>
      <Radix.Portal container={portalHost()}>
        <Radix.Content className="card card--floating menu" align={align} sideOffset={6} collisionPadding={8}>
          <MenuScroll>
            <MenuItems items={items} />
          </MenuScroll>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/** The widest menu, with its margins. */
const MAX_WIDTH_PX = 352;

/** A context menu at a point on the page. It is open while it is mounted. */
export function MenuAt({
  at,
  items,
  label,
  onClose,
}: {
  readonly at: { readonly x: number; readonly y: number };
  readonly items: readonly MenuItem[];
  readonly label: string;
  readonly onClose: () => void;
}) {
  useOverlay(openMenus, true, onClose);
  return (
    <Radix.Root open modal={false} onOpenChange={(open) => open || onClose()}>
      <Radix.Trigger asChild>
        <span
          className="menu__anchor"
          style={{ position: 'fixed', left: at.x, top: at.y, width: 0, height: 0 }}
          aria-hidden="true"
          tabIndex={-1}
        />
      </Radix.Trigger>
      <Radix.Portal container={portalHost()}>
        <Radix.Content
          className="card card--floating menu"
          aria-label={label}
          // Beside the point, the menu can use the window's whole height.
          side={innerWidth - at.x > Math.min(at.x, MAX_WIDTH_PX) ? 'right' : 'left'}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={(event) => event.preventDefault()}
        >
          <MenuScroll>
            <MenuItems items={items} />
          </MenuScroll>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function MenuItems({ items }: { readonly items: readonly MenuItem[] }) {
  return items.map((item) => {
    if (item.kind === 'separator') return <Radix.Separator key={item.id} className="menu__separator" />;
    if (item.kind === 'menu')
      return (
        <Radix.Sub key={item.id}>
          <Radix.SubTrigger className="menu__item">
            {item.label}
            <small className="menu__hint" aria-hidden="true" data-text="›" />
          </Radix.SubTrigger>
          <Radix.Portal container={portalHost()}>
            <Radix.SubContent className="card card--floating menu" collisionPadding={8}>
              <MenuItems items={item.items} />
            </Radix.SubContent>
          </Radix.Portal>
        </Radix.Sub>
      );
    if (item.kind !== 'label' && item.checked !== undefined)
      return (
        <Radix.CheckboxItem
          key={item.id}
          className="menu__item"
          checked={item.checked}
          onCheckedChange={item.onSelect}
          onSelect={(event) => event.preventDefault()}
        >
          <span className="menu__check" aria-hidden="true" data-text={item.checked ? '✓' : ''} />
          {item.label}
        </Radix.CheckboxItem>
      );
    if (item.kind === 'label')
      return (
        <Radix.Label key={item.id} className="menu__label">
          {item.label}
        </Radix.Label>
      );
    return (
      <Radix.Item
        key={item.id}
        className={`menu__item ${item.danger === true ? 'menu__item--danger' : ''}`}
        disabled={item.disabled === true && item.description === undefined}
        // A disabled item that explains itself still takes the focus, so that a screen reader reads the reason.
        {...(item.disabled && { 'aria-disabled': true, 'data-disabled': '' })}
        aria-description={item.description ?? item.hint}
        onSelect={item.disabled ? (event) => event.preventDefault() : item.onSelect}
      >
        {item.description === undefined ? (
          item.label
        ) : (
          <span>
            {item.label}
            <small className="menu__description" aria-hidden="true">
              {item.description}
            </small>
          </span>
        )}
        {item.hint !== undefined && <small className="menu__hint" aria-hidden="true" data-text={item.hint} />}
        {item.shortcut !== undefined && <span className="menu__key">{item.shortcut}</span>}
      </Radix.Item>
    );
  });
}
