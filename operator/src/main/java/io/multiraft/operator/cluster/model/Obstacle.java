package io.multiraft.operator.cluster.model;

import io.multiraft.operator.status.Finding;

/**
 * Why objects could not be written or pods must not be replaced, as shown in several conditions.
 */
public record Obstacle(Finding finding) {}
