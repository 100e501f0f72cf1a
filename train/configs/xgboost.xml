<?xml version="1.0" encoding="UTF-8"?>
<config>
  <component name="trainer" type="org.tribuo.classification.xgboost.XGBoostClassificationTrainer">
    <property name="numTrees" value="50"/>
    <property name="maxDepth" value="6"/>
    <!-- With one thread, the same data always gives the same trees. -->
    <property name="nThread" value="1"/>
  </component>
</config>
