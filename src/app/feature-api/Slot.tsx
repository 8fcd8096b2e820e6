import type { Loadable } from '../ui/lazy.tsx';
import { arrange } from './arrange.ts';
import type { SlotProps, SlotView } from './feature.ts';
import { contributions } from './index.ts';

const viewsIn = <Name extends keyof SlotProps>(name: Name): SlotView<SlotProps[Name]>[] =>
  arrange<SlotView<SlotProps[Name]>>(
    [],
    contributions('slots').flatMap((slots) => slots[name] ?? []),
  );

/** Renders the views that features have added to one place on the page. */
export function Slot<Name extends keyof SlotProps>(props: { readonly name: Name } & SlotProps[Name]) {
  return viewsIn(props.name).map((view, index) => <ShownView key={index} view={view} props={props} />);
}

function ShownView<Props extends object>({ view, props }: { readonly view: SlotView<Props>; readonly props: Props }) {
  return view.useIsShown?.() === false ? null : <view.View {...props} />;
}

/** For the `needs` of a lazy view that has this slot, so that its layout doesn't shift when the slot's views arrive. */
export const slotCode = (name: keyof SlotProps): Loadable => ({
  load: () => Promise.all(viewsIn(name).flatMap(({ View, useIsShown }) => (useIsShown ? [] : View.load()))),
});
