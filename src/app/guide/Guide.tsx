import { contributions, useOpenSources } from '../feature-api/index.ts';
import { Slot } from '../feature-api/Slot.tsx';
import { ObjectNamesContext } from './document/ObjectNames.tsx';
import { Status, type StatusProps } from './status/Status.tsx';

/** The text beside the stage, from one source at a time. It fills the box that it is given and scrolls inside it. */
export function Guide(props: StatusProps) {
  const open = useOpenSources();
  const [shown] = open;
  return (
    <div className={props.presenting ? 'guide guide--large' : 'guide'}>
      <ObjectNamesContext value>
        <Slot name="aboveGuide" />
        {contributions('guide').map((source, index) => {
          const isMounted = source === shown || (source.keepsPlace && open.includes(source));
          return isMounted && <source.View key={index} {...props} hidden={source !== shown} />;
        })}
        {!shown && <Status {...props} />}
      </ObjectNamesContext>
    </div>
  );
}
