// Dialog.tsx isn't exported here, because the initial bundle imports this file and needs no dialogs.
export { copyText } from './copy-text.ts';
export { Button, IconButton, type ButtonProps, type IconButtonProps } from './Button.tsx';
export { ErrorBoundary } from './ErrorBoundary.tsx';
export { enterFullScreen, isFullScreen, keepEscape, leaveFullScreen } from './full-screen.ts';
export { Glyph, glyphShapes, Sign, StatusDot } from './Glyph.tsx';
export { Icon, type IconName } from './Icon.tsx';
export type { MenuItem, MenuProps } from './Menu.tsx';
export { Menu, MenuAt, Select } from './lazy-menus.tsx';
export { formOf } from './form-of.ts';
export { keyOf } from './key-of.ts';
export { bindKeys, useKeyBindings } from './keys.ts';
export type { Tone } from '../../read-cluster/pod-status.ts';
export { commandLines, isPressedIn, takesKey, takesLetters } from './takes-letters.ts';
export type { SelectOption, SelectProps } from './Select.tsx';
export { Slider, type SliderProps } from './Slider.tsx';
export { Tabs, type Tab, type TabsProps } from './Tabs.tsx';
export { whenNear } from './when-near.ts';
export { useThrottled } from './useThrottled.ts';
