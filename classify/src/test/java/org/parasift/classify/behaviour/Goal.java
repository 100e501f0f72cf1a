package org.parasift.classify.behaviour;

/** Says which kind of mistake a behaviour guards against. */
public enum Goal {
    KEEP_STORY,
    REMOVE_BOILERPLATE
}
