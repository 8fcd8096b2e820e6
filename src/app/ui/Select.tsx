import { Select as Radix } from 'radix-ui';
import { useState } from 'react';
import { useMenuState, type Handover } from './overlays.ts';
import { portalHost } from './portal-host.ts';
import { Icon } from './Icon.tsx';
import { MenuScroll } from './MenuScroll.tsx';
import { styleNonce } from './style-nonce.ts';

export interface SelectOption {
  readonly value: string;
  readonly label: string;
}

export interface SelectProps {
  /** Its accessible name. */
  readonly label: string;
  readonly value: string;
  readonly options: readonly SelectOption[];
  readonly onChange: (value: string) => void;
  readonly className?: string;
  /** Shown when no option matches the value. */
  readonly placeholder?: string;
}

/** A dropdown for choosing one option, with the `combobox` role. */
export function Select(props: SelectProps & Handover) {
  const { label, value, options, onChange, className = '', placeholder, defaultOpen, ref } = props;
  // Each option is a dozen components, so render them only on hover or focus. That is still in time for typeahead.
  const [reached, setReached] = useState(defaultOpen);
  const reach = (): void => setReached(true);
  const { open, onOpenChange } = useMenuState(defaultOpen);
  return (
    <Radix.Root
      open={open}
      value={value}
      onValueChange={onChange}
      onOpenChange={(next) => (reach(), onOpenChange(next))}
    >
      <Radix.Trigger
        ref={ref}
        className={`button select ${className}`}
        aria-label={label}
        onFocus={reach}
        onPointerEnter={reach}
      >
        <Radix.Value placeholder={placeholder}>{options.find((option) => option.value === value)?.label}</Radix.Value>
        <Icon name="chevronDown" size={12} />
      </Radix.Trigger>
      {reached && (
        <Radix.Portal container={portalHost()}>
          <Radix.Content className="card card--floating menu" position="popper" sideOffset={6} collisionPadding={8}>
            <Radix.Viewport nonce={styleNonce}>
              {/* Radix's own bars scroll back to the focused option whenever one appears. */}
              <MenuScroll>
                {options.map((option) => (
                  <Radix.Item key={option.value} value={option.value} className="menu__item">
                    <Radix.ItemText>{option.label}</Radix.ItemText>
                  </Radix.Item>
                ))}
              </MenuScroll>
            </Radix.Viewport>
          </Radix.Content>
        </Radix.Portal>
      )}
    </Radix.Root>
  );
}
