/** Measures the topic model on labelled articles. The entry point is {@link org.parasift.bench.topic.TopicRun}. */
@NullMarked
package org.parasift.bench.topic;

import org.jspecify.annotations.NullMarked;
