export const DEFAULT_STARTUP_SECONDS = 5;
export const MAX_STARTUP_SECONDS = 3_600;

/** The `imageID` in a container's status ends with this digest if the container is a stand-in. */
export const STAND_IN_DIGEST = `sha256:${'0'.repeat(64)}`;

/** The most calls that one behavior can have. */
export const MAX_CALLS = 20;
