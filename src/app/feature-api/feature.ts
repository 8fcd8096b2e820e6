import type { ComponentType } from 'react';
import type { SessionFile } from '../../protocol/index.ts';
import type { Block } from '../guide/document/model.ts';
import type { StatusProps } from '../guide/status/Status.tsx';
import type { Language, PageTexts } from '../i18n/index.ts';
import type { PlacePart } from '../shell/history/place.ts';
import type { Choice } from '../shell/palette/choice.ts';
import type { DialogName, Pane, Settings, StoreOptions, Target } from '../state/index.ts';
import type { Asked } from '../state/session/link-request.ts';
import type { FileSource } from '../ui/dropped-files.ts';
import type { IconName, MenuItem } from '../ui/index.ts';
import type { LazyModule, Loadable } from '../ui/lazy.tsx';
import type { Placed } from './arrange.ts';

/**
 * What a feature adds to the page. A descriptor is part of the first download, so it loads its views and its logic
 * with `ui/lazy.tsx`. A feature can accept contributions from those that depend on it by adding fields to this type.
 */
export interface Feature {
  readonly texts?: PageTexts;
  /** A hook that runs for as long as the page is open, for listeners, keys and work at startup. */
  readonly useStartup?: () => void;
  /** `navigate({ dialog })` opens one. The feature adds its names to `DialogNames`. */
  readonly dialogs?: Partial<Record<DialogName, Dialog>>;
  readonly slots?: { readonly [Name in keyof SlotProps]?: SlotView<SlotProps[Name]> | SlotView<SlotProps[Name]>[] };
  /** A view that replaces the whole page while it's shown, as an exam does. It renders notices and dialogs itself. */
  readonly page?: { readonly View: ComponentType; readonly useIsShown: () => boolean };
  readonly guide?: GuideSource;
  readonly railTab?: RailTab;
  readonly menus?: Menus;
  /** Entries for the menu of something on the stage. */
  readonly targetItems?: (target: Target) => MenuItem[];
  /** A caveat about the open cluster. The status shows it when it has no steps, and otherwise under "Details". */
  readonly statusNotice?: () => Block[];
  /** Entries for the command palette, which asks for both languages. */
  readonly palette?: LazyModule<(language: Language) => (Choice & Placed)[]>;
  /** Entries that answer questions. A search downloads them once it's open. */
  readonly answers?: LazyModule<(language: Language) => Promise<Choice[]>>;
  /** The lessons that the status can offer for a problem. */
  readonly course?: LazyModule<Course>;
  readonly links?: LinkRoute;
  readonly lastOpen?: LastOpen;
  /** What the browser's Back and Forward buttons close and open. */
  readonly placeParts?: readonly PlacePart[];
  /** Whether a link's session may be opened. If not, it tells the user why. */
  readonly admitsSession?: (session: SessionFile) => boolean | Promise<boolean>;
  /** Recognizes the feature's own sessions in the list of saved sessions. */
  readonly describeSession?: LazyModule<
    (session: SessionFile, language: Language, savedTitle?: string) => SessionDescription | undefined
  >;
  /**
   * Combines a stored text with a different one from a backup file, and returns the text to store. Returns undefined
   * if the key isn't the feature's, or if combining would lose any work of either text. Both are then kept.
   */
  readonly mergeWork?: LazyModule<(key: string, stored: string, restored: string) => string | undefined>;
  /** Describes a stored text, so that the user can choose between two versions that weren't combined. */
  readonly describeWork?: LazyModule<(key: string, text: string, language: Language) => WorkDescription | undefined>;
  readonly files?: FileHandlers;
  readonly loadSlidePlayer?: StoreOptions['loadSlidePlayer'];
  readonly playLesson?: LazyModule<(id: string) => Promise<PlayedLesson>>;
}

/** A lesson that was played out of sight, with its solutions. See `kubeglass.playLesson` in docs/SCRIPTING.md. */
export interface PlayedLesson {
  readonly steps: readonly {
    readonly id: string;
    readonly values: Readonly<Record<string, string | number>>;
    readonly commands: readonly { readonly atUs: number; readonly line: string; readonly output: string }[];
  }[];
  readonly show: (step: string, language?: Language) => Promise<void>;
}

export interface Course {
  readonly find: (id: string, language: Language) => { readonly title: string; readonly open: () => void } | undefined;
  /** Whether a session has a challenge's cluster, whose problem the status must not give away. */
  readonly isChallenge: (session: SessionFile) => boolean;
}

export interface DialogProps {
  readonly narrow: boolean;
  readonly onClose: () => void;
}

export interface Dialog {
  readonly View: ComponentType<DialogProps>;
  /** While it's open, the dialog handles everything that is dropped on the page or pasted. */
  readonly takesFiles?: boolean;
}

/** The places where a feature can add a view, and the props that the view gets. */
export interface SlotProps {
  readonly belowTopBar: object;
  readonly aboveStage: object;
  readonly overStage: object;
  readonly belowStage: { readonly panes: readonly Pane[] };
  /** In place of a component's card, and on the API server's bar, while the user does a component's job. */
  readonly playedCard: { readonly actor: string; readonly width: number; readonly height: number };
  readonly playedRequest: { readonly width: number };
  readonly aboveGuide: object;
  /** A section of the Learn panel. `onDone` closes the panel. */
  readonly learnPanel: { readonly onDone: () => void };
  /** A `TeachSection` of the Teach panel. */
  readonly teachPanel: object;
  /** In the bar below the stage while presenting: after the slide's controls, and among the icons. */
  readonly presenterBar: object;
  readonly presenterTools: object;
  /** Above the items of the Build panel. */
  readonly buildPanel: object;
  /** Below the faults of the Break panel. */
  readonly breakPanel: object;
  /** In place of the faults, for a user who may not inject them. */
  readonly lockedBreakPanel: object;
  readonly inspector: { readonly target: Target };
  /** Beside the button that applies the files that were copied to the terminal. */
  readonly copiedFiles: object;
}

export interface SlotView<Props> extends Placed {
  readonly View: ComponentType<Props> & Loadable;
  /** Keeps the view from loading until it's needed. */
  readonly useIsShown?: () => boolean;
}

export interface GuideSourceProps extends StatusProps {
  /** Another source is shown instead. Only for a source that `keepsPlace`. */
  readonly hidden: boolean;
}

/** Replaces the status in the guide. If several are open, the first in the registry is shown. */
export interface GuideSource {
  readonly View: ComponentType<GuideSourceProps>;
  readonly useIsOpen: () => boolean;
  /** Decides how the guide shares the left column. Other panes replace a `status`. A `story` moves through the past. */
  readonly role: 'story' | 'lesson' | 'activity' | 'status';
  /** Is shown before the other open sources, whatever the order of the registry. */
  readonly isOnTop?: boolean;
  /** Stays mounted while another source is shown. */
  readonly keepsPlace?: boolean;
  /** The rail's tab that edits this source. That tab stays open beside it, and keeps the selection. */
  readonly editedIn?: Settings['railTab'];
}

/** A panel that is opened from the Teach panel, and has no tab of its own. */
export interface RailTab {
  readonly id: Settings['railTab'];
  readonly label: () => string;
  readonly View: ComponentType;
}

export interface MenuAction extends Placed {
  readonly id: string;
  readonly label: string;
  readonly run: () => void;
  /** The key that the feature has bound to the same action. */
  readonly shortcut?: string;
}

/** A node that has failed, and how many pods were evicted from it. */
export interface Ending {
  readonly node: string;
  readonly evicted: number;
}

type Actions<Extra = unknown> = readonly ((MenuAction & Extra) | false)[];

/** Each function is called whenever its menu renders. Only `learn` may read the page's lazy text. */
export interface Menus {
  readonly topBar?: () => Actions<{ readonly icon: IconName }>;
  readonly more?: () => Actions;
  readonly scenario?: () => Actions;
  /**
   * What the status has under ⋯ until the user has done something. A `link` is always there, and in the opening's
   * footer. `primary` and `quiet` ask for those places, which the table in `footer/offers.ts` gives out.
   */
  readonly status?: () => Actions<{ readonly place?: 'link' | 'primary' | 'quiet' }>;
  /** What "Try next" can offer, among the live presets. Each is offered until the user has selected it once. */
  readonly next?: () => Actions;
  /** What the status has under ⋯ after a node's failure. */
  readonly ending?: (ending: Ending) => Actions;
  /** The buttons at the top of the Learn panel. */
  readonly learn?: () => Actions;
}

export interface LinkRoute {
  /** If several routes match a link, the last in the registry gets it. */
  readonly matches: (link: Asked) => boolean;
  /** Whether the link stays in the URL until the feature removes it, because a reload couldn't resume it yet. */
  readonly stays?: (link: Asked) => boolean;
  /** Returns the session for `opens`, such as `#lesson=pod-dies`. If there is none, it tells the user why. */
  readonly sessionOf: (opens: string) => Promise<SessionFile | undefined>;
  /**
   * Called as soon as the link is opened, to act on it once its session has loaded. Resolves to true if it has chosen
   * the time to show, in which case the link's `at` is ignored. `before` is the cluster that was open.
   */
  readonly arrive?: (link: Asked, before: SessionFile['topology'] | null) => Promise<boolean | void>;
}

/** What a feature had open before the page loaded. `openAddress` calls one of these, before any cluster is open. */
export interface LastOpen {
  /** Opens it again. Check `isWanted` after waiting for anything, because a link may have been opened since. */
  readonly resume: (isWanted: () => boolean) => void;
  /** Whether it continues in this tab's saved cluster. That then opens even on a server, and with its clock paused. */
  readonly usesSavedCluster?: () => boolean;
  /** A link opens instead, so a reload of this tab must not resume it either. Saved work and other tabs stay as is. */
  readonly forget: () => void;
}

export interface SessionDescription {
  readonly title: string;
  /** How many commands prepared the cluster, if the session doesn't say. */
  readonly preparedCommands?: number;
}

export interface FileHandlers {
  /** Is offered the files of every file picker and drop zone first. Resolves to true if it took them. */
  readonly claim?: (sources: readonly FileSource[]) => Promise<boolean | undefined>;
  /** Is offered the text of a single file before the page parses it. Resolves to false if the file isn't its own. */
  readonly openText?: (name: string, text: string) => false | Promise<boolean | void>;
  /** Opens a manifest, which the page would otherwise apply. */
  readonly openManifest?: (name: string, text: string) => Promise<void>;
  /** Opens a folder, several files, or one that is compressed or too large, which the page would otherwise copy. */
  readonly openSources?: (sources: readonly FileSource[]) => void;
}

export interface WorkDescription {
  readonly title: string;
  /** What tells this version from another, such as its date and how far it got. */
  readonly details: string;
  /** Called before the page switches to another version and reloads, so that this tab's own copy doesn't win. */
  readonly beforeSwitch?: () => void;
}
