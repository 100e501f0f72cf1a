<?xml version="1.0" encoding="UTF-8"?>
<config>
  <component name="trainer" type="org.tribuo.classification.libsvm.LibSVMClassificationTrainer">
    <property name="svmType" value="c-svc"/>
    <property name="kernelType" value="RBF"/>
    <property name="gamma" value="0.02"/>
    <property name="cost" value="10"/>
  </component>
  <component name="c-svc" type="org.tribuo.classification.libsvm.SVMClassificationType">
    <property name="type" value="C_SVC"/>
  </component>
</config>
