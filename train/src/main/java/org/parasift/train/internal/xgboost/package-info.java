/** Checks that XGBoost can run on this machine; see {@link XGBoostLibrary}. Not public API. */
@NullMarked
package org.parasift.train.internal.xgboost;

import org.jspecify.annotations.NullMarked;
