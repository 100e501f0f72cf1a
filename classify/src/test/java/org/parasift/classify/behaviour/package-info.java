/**
 * Tests what a model does with synthetic texts, in the style of CheckList. Start at {@code Behaviours}, which lists the
 * required pass rates. {@code Samples} expands the tables in {@code spec/behaviour}, and {@code Table} describes their
 * format.
 */
package org.parasift.classify.behaviour;
