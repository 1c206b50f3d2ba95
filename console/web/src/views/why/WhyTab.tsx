import type {JSX} from 'preact';
import type {ObjectTabProps} from '../object/props';
import {PodVerdict} from './PodVerdict';
import {ServicePath} from './ServicePath';
import './why.css';

export default function WhyTab({kind, object}: ObjectTabProps): JSX.Element {
  return kind.resource === 'pods' ? <PodVerdict pod={object} /> : <ServicePath service={object} />;
}
