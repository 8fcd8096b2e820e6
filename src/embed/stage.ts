/**
 * The types of `<kubeglass-stage>`: `import 'kubeglass/stage'` makes browsers know the element. Each property is the attribute of that name; absent, it is ''.
 */
export interface KubeglassStage extends HTMLElement, StageAsks {
  /** The address of the Kubeglass that the stage comes from: `https://HOST/kubeglass/`, or `/kubeglass/` on the page's own host. Absent: the folder of `stage.js`, where a `<script>` has loaded that. */
  page: string;
  addEventListener<Name extends keyof StageEvents>(
    type: Name,
    listener: (event: StageEvents[Name]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/** What a stage shows, and how. One of `lesson`, `story`, `start`, `scenario` and `link`; with none, a small shop. */
export interface StageAsks {
  /** A lesson of the course: `pod-dies`. */
  lesson: string;
  /** A story: `birth`, `loss`, `rollout`, `choice`, `request`, `leader`. */
  story: string;
  /** A cluster to begin with: `shop`, `one`, `three`, `zones`, `ha`, `gpu`, … */
  start: string;
  /** A scenario or session in a file on the host of Kubeglass, named from where its page stands: `monday.yaml`. */
  scenario: string;
  /** A link as Share makes it, or what stands behind its `#`. */
  link: string;
  /** The virtual time to look at: `1:20`. */
  at: string;
  /** The slide to show, counted from 1. */
  slide: string;
  /** Shows only this step of the lesson, as a figure: its `id`, or its number, counted from 1. */
  step: string;
  /**
   * `cluster` (the default), `app`, `capacity`, `network`, `history`, `control-plane`, `node`, `pod`,
   * `storage`, `config`, `desired`, `versions`, `creation`, `helm`, `dns`, `webhook` or `queue`.
   */
  view: string;
  /** What the view is about, as kubectl names it: `deployment/shop`. Without it, the view picks a subject. */
  subject: string;
  /** `en` or `ko`; else as the reader has it. */
  lang: string;
  /** `light` or `dark`; else as the reader has it. */
  theme: string;
  /** What stands around the stage: `time`, `timeline`, and one panel, such as `terminal`. */
  show: string;
}

export interface StageEvents {
  /** The cluster is there. */
  ready: CustomEvent<null>;
  /** The lesson has begun, gone on to another step, or reached its end. */
  lesson: CustomEvent<LessonProgress>;
}

export interface LessonProgress {
  /** Its name, as in the attribute. */
  readonly lesson: string;
  /** Steps that are done. */
  readonly done: number;
  readonly steps: number;
  /** Whether the learner has reached the end. */
  readonly finished: boolean;
}

declare global {
  interface HTMLElementTagNameMap {
    'kubeglass-stage': KubeglassStage;
  }
}
